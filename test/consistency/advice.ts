/** Extracts what each command advises about the settings that are trade-offs, and finds contradictions. */

export interface Push {
  readonly command: string;
  readonly setting: string;
  readonly direction: string;
  readonly namesTradeOff: boolean;
}

const SETTINGS = 'down-after-milliseconds|failover-timeout|min-replicas-to-write|min-replicas-max-lag|quorum';
const WORDINGS = [
  ['lower', new RegExp(`\\b(?:lower|reduce|remove) (?:the )?(${SETTINGS})|set (${SETTINGS}) below`, 'gi')],
  ['raise', new RegExp(`\\b(?:raise|increase) (?:the )?(${SETTINGS})|set (${SETTINGS}) (?:above|on)`, 'gi')],
  ['raise', /(min-replicas-to-write) is missing/g],
] as const;

/** The advice in a terminal report. A paragraph begins at a bullet, a label or an empty line. */
export function pushesInText(command: string, text: string): Push[] {
  const paragraphs = text.split(/\n(?=\n|\S| *- | *Fix)/).map((each) => each.replace(/\s+/g, ' '));
  return paragraphs.flatMap((paragraph) =>
    WORDINGS.flatMap(([direction, pattern]) =>
      [...paragraph.matchAll(pattern)].map((match) => ({
        command,
        setting: match[1] ?? match[2],
        direction,
        namesTradeOff: /Trade-off|This risks data|, but (can increase|refuses)| but refuses/.test(paragraph),
      })),
    ),
  );
}

/** The advice in findings of `check` or suggested changes of `survive`. */
export function pushesInJson(command: string, items): Push[] {
  return items.flatMap(({ advice, tradeOff }) =>
    advice.map(({ setting, direction }) => ({
      command,
      setting,
      direction,
      namesTradeOff: tradeOff !== null,
    })),
  );
}

/**
 * Pairs that push a setting in opposite directions, one of them without naming the trade-off. `explore` has
 * none to name if it has measured that its change is worse in no yearly figure.
 */
export function contradictionsOf(pushes: readonly Push[]): string[] {
  return pushes.flatMap((one) =>
    pushes
      .filter(
        (other) => !one.namesTradeOff && other.setting === one.setting && other.direction !== one.direction,
      )
      .map(
        (other) => `${one.command}: ${one.direction} ${one.setting}; ${other.command}: ${other.direction} it`,
      ),
  );
}
