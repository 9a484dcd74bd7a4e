/** Lists the members of every object type and union that a program can reach from a package's exports. */
import ts from 'typescript';

/** Maps a type's name, or its path from a named type, to its members. */
type Members = Record<string, string[]>;

/** The types of other packages, and ours that stand for those of fast-check, whose methods create types without end. */
const FOREIGN = /\/node_modules\/|\/fastCheckTypes\.ts$/;

export function exportedMembersOf(
  entryFiles: string[],
  options: ts.CompilerOptions,
): { required: Members; unions: Members } {
  const program = ts.createProgram(entryFiles, options);
  const checker = program.getTypeChecker();
  const isOwn = (symbol?: ts.Symbol) =>
    symbol?.declarations?.some((node) => !FOREIGN.test(node.getSourceFile().fileName));
  const isPublic = ({ name, valueDeclaration: node }: ts.Symbol) =>
    !/^(?:#|__)/.test(name) &&
    !(node && ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier);
  const membersOf = (type: ts.Type) => type.getProperties().filter((each) => isOwn(each) && isPublic(each));
  const variantOf = (type: ts.Type) =>
    membersOf(type)
      .map((member) => checker.getTypeOfSymbol(member))
      .find((each) => each.isStringLiteral())?.value ?? membersOf(type)[0]?.name;

  const pending = new Map<ts.Type, string>();
  const unions: Members = {};
  const labelOf = (type: ts.Type) =>
    type.flags & ts.TypeFlags.StructuredType
      ? `{${
          membersOf(type)
            .map((member) => checker.getTypeOfSymbol(member))
            .find((each) => each.isStringLiteral())?.value ?? ''
        }}`
      : type.isStringLiteral()
        ? type.value
        : `<${checker.typeToString(type)}>`;
  const add = (type: ts.Type, path: string) => {
    // Each use is listed, because a union may shrink to one member, or lose its name.
    const labels = (type.isUnion() ? type.types : [type]).map((each) => labelOf(each).replace(/\s|^$/g, '_'));
    unions[path] = [...new Set([...(unions[path] ?? []), ...labels])].sort();
    const symbol = type.aliasSymbol ?? type.getSymbol();
    const isGeneric = (type.aliasTypeArguments ?? (type as ts.TypeReference).typeArguments)?.length;
    const isNamed = isOwn(symbol) && symbol!.flags & ts.SymbolFlags.Type && isPublic(symbol!) && !isGeneric;
    // Generic methods create types without end.
    if (!pending.has(type) && path.length < 150) pending.set(type, isNamed ? symbol!.name : path);
  };
  const exported = entryFiles
    .flatMap((file) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!))
    .map(
      (each) =>
        [each.name, each.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(each) : each] as const,
    );
  for (const [name, symbol] of exported) {
    if (symbol.flags & ts.SymbolFlags.Type) add(checker.getDeclaredTypeOfSymbol(symbol), name);
    if (symbol.flags & ts.SymbolFlags.Value) add(checker.getTypeOfSymbol(symbol), `typeof ${name}`);
  }

  const result: Members = {};
  const record = (name: string, type: ts.Type) => {
    // Programs do not build instances of classes, nor the package's constants.
    const isBuilt = !((type.getSymbol()?.flags ?? 0) & (ts.SymbolFlags.Class | ts.SymbolFlags.ObjectLiteral));
    if (!isBuilt || type.isUnion() || membersOf(type).length === 0) return;
    const required = membersOf(type).filter(({ flags }) => !(flags & ts.SymbolFlags.Optional));
    result[name] = [...new Set([...(result[name] ?? []), ...required.map((each) => each.name)])].sort();
  };
  for (const [type, path] of pending) {
    if (type.isUnion()) {
      const objects = type.types.filter(({ flags }) => flags & ts.TypeFlags.StructuredType);
      for (const each of objects) add(each, objects.length > 1 ? `${path}|${variantOf(each) ?? ''}` : path);
    } else if (type.flags & ts.TypeFlags.StructuredType) {
      record(path, type);
      for (const member of membersOf(type)) add(checker.getTypeOfSymbol(member), `${path}.${member.name}`);
      for (const { type: item } of checker.getIndexInfosOfType(type)) add(item, `${path}[]`);
      for (const item of (type as ts.TypeReference).typeArguments ?? []) add(item, `${path}[]`);
      for (const call of [...type.getCallSignatures(), ...type.getConstructSignatures()]) {
        add(call.getReturnType(), `${path}()`);
        for (const [i, each] of call.parameters.entries())
          add(checker.getTypeOfSymbol(each), `${path}(${i})`);
      }
    }
  }
  // A renamed type is still compared under its deprecated name.
  for (const [name, symbol] of exported)
    if (symbol.flags & ts.SymbolFlags.Type) record(name, checker.getDeclaredTypeOfSymbol(symbol));
  return { required: result, unions };
}

export function gainedMembers(released: Members, current: Members): string[] {
  return Object.entries(released).flatMap(([type, members]) =>
    (current[type] ?? []).filter((name) => !members.includes(name)).map((name) => `${type}.${name}`),
  );
}

export function lostMembers(released: Members, current: Members): string[] {
  return gainedMembers(current, released);
}
