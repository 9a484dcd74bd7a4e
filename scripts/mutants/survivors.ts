/** By mutant id: why it is acceptable that no property or test catches the mutant. */
export const EXPLANATIONS: Readonly<Record<string, string>> = {};
