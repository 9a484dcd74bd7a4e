/** By mutant id: why it is acceptable that no property or test catches the mutant. */
export const SURVIVOR_EXPLANATIONS: Readonly<Record<string, string>> = {};
