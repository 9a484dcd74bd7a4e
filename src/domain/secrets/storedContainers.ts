/** What is stored of a deployment's containers: only what they can use, with stand-ins for all that may be secret. */

import { commentRemover } from './comments.ts';
import { containerPasswordReplacer } from './containerPasswords.ts';
import {
  type Containers,
  type ContainerText,
  DECODES_BASE64,
  decodedTextsIn,
  mapBase64,
  mapTexts,
  mapWrittenPaths,
  textsOf,
} from './containerTexts.ts';
import { opaqueValuesIn } from './opaqueValues.ts';
import { lowerWordsOf, redisWords, settingTextsOf } from './publicWords.ts';
import type { Redact } from './redactCommands.ts';
import { laterWordsIn, splitStandIns, withBracedNames } from './splitPasswords.ts';
import type { StandIns } from './standIns.ts';
import { withoutUnsimulatedArguments } from './unsimulatedArguments.ts';
import { onlyUsedInputs, usesBitnami } from './usedInputs.ts';
import { valueReplacer } from './valueReplacer.ts';

export interface StoredContainers {
  readonly containers: Containers;
  /** Replaces the same values in the rest of the scenario. */
  readonly replaceValues: Redact;
}

/** The parts of a deployment that hold commands, variables and files. */
export const containersOf = ({ containerSetup, kubernetes }: Partial<Containers>): unknown[] => [
  containerSetup,
  kubernetes,
];

type Replace = (text: ContainerText) => string;

/** If a script decodes base64, the decoded texts are treated like the others, and encoded again. */
function base64Handling(containers: Containers): {
  readonly textsOf: (from: Containers) => ContainerText[];
  readonly map: (from: Containers, replace: Replace) => Containers;
} {
  if (!textsOf(containers).some(({ text }) => DECODES_BASE64.test(text))) return { textsOf, map: mapTexts };
  const inner = ({ name }: ContainerText, text: string): ContainerText => ({ kind: 'variable', name, text });
  return {
    textsOf: (from) =>
      textsOf(from).flatMap((each) => [
        { ...each, text: mapBase64(each.text, () => '') },
        ...decodedTextsIn(each.text).map((text) => inner(each, text)),
      ]),
    map: (from, replace) =>
      mapTexts(from, (each) =>
        replace({ ...each, text: mapBase64(each.text, (text) => replace(inner(each, text))) }),
      ),
  };
}

/** `standIns` has the passwords of the nodes and clients, and receives the other secrets. */
export function storedContainersOf(
  deployment: Containers,
  standIns: StandIns,
  replaceNames: Redact,
): StoredContainers {
  const { containerSetup, kubernetes } = deployment;
  const used = onlyUsedInputs(
    withoutUnsimulatedArguments(
      mapTexts({ containerSetup, ...(kubernetes && { kubernetes }) }, ({ text }) => replaceNames(text)),
    ),
  );
  const base64 = base64Handling(used);
  const settings = settingTextsOf({ ...deployment, ...mapTexts(used, () => '') });
  const publicWords = new Set([...redisWords(), ...lowerWordsOf(settings.join(' '))]);

  splitStandIns(standIns);
  const replacePasswords = containerPasswordReplacer(base64.textsOf(used), publicWords, settings, standIns);
  const commented = base64.map(used, replacePasswords);
  for (const standIn of standIns.replacements.values())
    for (const word of lowerWordsOf(`${standIn} ${btoa(encodeURI(standIn))}`)) publicWords.add(word);
  const removeComments = commentRemover(base64.textsOf(commented), publicWords, usesBitnami(used));
  const withStandIns = base64.map(commented, removeComments);

  const kept = new Set(textsOf(used).map(({ text }) => text));
  const dropped = textsOf(containerSetup)
    .filter(({ kind, text }) => kind === 'variable' && !kept.has(text))
    .map((each) => ({ ...each, text: replacePasswords(each) }));
  const laterWords = laterWordsIn(deployment);
  const values = [...opaqueValuesIn(base64.textsOf(withStandIns), dropped, publicWords), ...laterWords];
  for (const value of values) standIns.add(value, '_');
  const replaceValues = valueReplacer(
    new Map(values.map((value) => [value, standIns.replacements.get(value)!])),
  );
  const stored = base64.map(withStandIns, ({ text }) => replaceValues(withBracedNames(text, laterWords)));
  return { containers: mapWrittenPaths(stored, replaceValues), replaceValues };
}
