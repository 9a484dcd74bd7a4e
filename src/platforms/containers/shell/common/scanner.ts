/** Reads a text from left to right with sticky regular expressions. */
export abstract class Scanner {
  protected readonly text: string;
  protected at = 0;

  constructor(text: string) {
    this.text = text;
  }

  protected abstract fail(): never;

  protected peek(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    return pattern.exec(this.text)?.[0];
  }

  protected take(pattern: RegExp): string | undefined {
    const found = this.peek(pattern);
    this.at += found?.length ?? 0;
    return found;
  }

  protected expect(pattern: RegExp): string {
    return this.take(pattern) ?? this.fail();
  }
}
