/** `trap` and `kill`. */

import { shownValue } from '../../../../util/text/shownWords.ts';
import { readOptions } from '../common/optionTable.ts';
import { refuse } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import { parseSignal, SERVER_PID, signalName } from '../tools/signals.ts';
import type { Builtin } from './shell.ts';

export const trap: Builtin = (args, { traps, dialect, isSubshell, process }) => {
  if (/^-[a-z]/.test(args[0] ?? '-p')) refuse('the output of trap');
  const words = args[0] === '--' ? args.slice(1) : args;
  const [command = '', ...signals] = words.length === 1 ? ['-', ...words] : words;
  for (const word of signals) {
    if (dialect === 'dash' && /^(?:SIG|ERR$)/i.test(word))
      return execResult('', 1, `trap: ${word}: bad trap\n`);
    if (
      !/^(?:EXIT|ERR|HUP|INT|QUIT|ABRT|KILL|USR[12]|PIPE|ALRM|TERM|CONT|STOP|TSTP|WINCH|6|14)$/.test(
        signalName(word),
      )
    )
      refuse(`a trap for ${shownValue(word, ['DEBUG', 'RETURN', 'ERR'])}`);
    // At some exits, ash undoes the parent's redirections before it runs the trap.
    if (dialect === 'ash' && isSubshell && process.streams[1]?.path)
      refuse('a trap in a redirected subshell of ash');
    if (command === '-') traps.delete(signalName(word));
    else traps.set(signalName(word), command);
  }
  return execResult();
};

export const kill: Builtin = async (args, { process, dialect }) => {
  const [signal, operands] = parseSignal(args);
  if (operands.includes('') && dialect === 'ash') refuse('kill without a process id');
  if (operands.length === 0 || operands.includes(''))
    return execResult(
      '',
      dialect === 'dash' || (dialect !== 'ash' && args.length === 0) ? 2 : 1,
      'kill: no process id\n',
    );
  let stderr = '';
  for (const operand of readOptions('kill', operands).rest) {
    const word = operand[0] === '%' ? String(process.jobs[Number(operand.slice(1)) - 1]) : operand;
    if (!/^\d+$/.test(word)) refuse('kill without a process id');
    if (Number(word) === process.pid && (process.traps.has(signal) || !process.isMain)) {
      if (signal === 'EXIT') continue;
      if (!process.traps.has(signal)) refuse('a signal that ends the script itself');
      process.pendingSignals.push(signal);
      continue;
    }
    const target = Number(word) === SERVER_PID ? 'servers' : Number(word);
    if (!(await process.host.signal(process, signal, target)))
      stderr += `kill: (${word}) - No such process\n`;
  }
  return execResult('', stderr === '' ? 0 : 1, stderr);
};
