// Lists what a module imports, in every form that TypeScript or Vite follows.
import { type ESTree, parseSync, Visitor } from 'vite'

/** Stands for the part of a path that is computed at run time. */
export const COMPUTED = '*'

/** The parser's summary of a module leaves these out: `import(…)`, `import.meta` and an empty re-export. */
const OTHER_FORMS = /\bimport\s*[(./]|\{\s*\}\s*from\b/

/** Returns the specifiers as they are written. The file's name tells the parser whether to expect JSX. */
export function readImports(file: string, source: string): string[] {
  const result = parseSync(file, source)
  if (result.errors.length > 0) throw new Error(`${file}: ${result.errors[0]?.message}`)
  const { staticImports, staticExports } = result.module
  const declarations = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)]
  const declared = declarations.flatMap(({ moduleRequest }) => moduleRequest?.value ?? [])
  // Reading the syntax tree is slow, and few files need it.
  const others = OTHER_FORMS.test(source) ? readOtherForms(result.program) : []
  return [...new Set([...declared, ...others])]
}

function readOtherForms(program: ESTree.Program): string[] {
  const specifiers: string[] = []
  new Visitor({
    ImportExpression: ({ source }) => specifiers.push(pathIn(source)),
    TSImportType: ({ source }) => specifiers.push(source.value),
    ExportNamedDeclaration: ({ source }) => source && specifiers.push(source.value),
    CallExpression({ callee, arguments: [first] }) {
      if (!isImportMeta(callee, 'glob')) return
      const globs = (first?.type === 'ArrayExpression' ? first.elements : [first]).map(pathIn)
      specifiers.push(...globs.filter((glob) => !glob.startsWith('!')))
    },
    NewExpression({ arguments: [first, base] }) {
      if (!isImportMeta(base, 'url')) return
      // Only the URL of a file brings that file into the bundle. It is relative even without a leading dot.
      const path = pathIn(first)
      if (/\.\w+(\?|$)/.test(path)) specifiers.push(/^[./]/.test(path) ? path : `./${path}`)
    },
  }).visit(program)
  return specifiers
}

function pathIn(node: ESTree.Node | null | undefined): string {
  if (node?.type === 'Literal') return String(node.value)
  return node?.type === 'TemplateLiteral' ? node.quasis.map(({ value }) => value.raw).join(COMPUTED) : COMPUTED
}

function isImportMeta(node: ESTree.Node | undefined, property: string): boolean {
  return (
    node?.type === 'MemberExpression' &&
    node.object.type === 'MetaProperty' &&
    node.property.type === 'Identifier' &&
    node.property.name === property
  )
}
