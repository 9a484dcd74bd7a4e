/** Equal for lines that differ only in their numbers and ids. */
export function shapeOf(text: string): string {
  return text.slice(0, 160).replace(/[0-9a-f]{16,}|\d+/g, '0');
}
