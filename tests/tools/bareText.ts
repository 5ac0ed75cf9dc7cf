// Finds the texts that a browser's translation would break. A translator replaces each text node with elements of its own.
// React survives that if the text is the only child of its element, since it then resets the whole content. Otherwise it
// updates a node that has left the page, or throws when it removes that node or inserts before it (facebook/react#11538).
// Biome cannot do this check, which needs types.
import { join, relative } from 'node:path'
import type { Expression, JsxChild, Node, SourceFile } from 'typescript/ast'
import * as is from 'typescript/ast/is'
import { API, type Checker, type Type, TypeFlags } from 'typescript/sync'

/** A translator leaves their content alone. */
const UNTRANSLATED = ['text', 'tspan', 'title', 'option', 'textarea', 'code']
/** The files of the interface's own words, which change only with its language. */
const TEXT_FILES = /texts\.tsx?$|\/i18n\//i
/** `name && <b />` has the type of an empty text, and the spaces between elements stay as they are. */
const BLANKS = ['""', '" "', '0']

/** Returns the place and the code of each, in the `files` of the project that `config` describes. */
export function findBareTexts(root: string, config: string, files: RegExp): string[] {
  const api = new API({ cwd: root })
  try {
    const path = join(root, config)
    const project = api.createSnapshot({ openProjects: [path] }).getConfiguredProject(path)
    if (!project) throw new Error(`${config} did not open.`)
    return project.parsedCommandLine.fileNames
      .filter((file) => files.test(file))
      .flatMap((file) => {
        const source = project.program.getSourceFile(file) as SourceFile
        const lineOf = (node: Node) => source.text.slice(0, node.getStart()).split('\n').length
        const found = findUnder(source, project.checker)
        return found.map((node) => `${relative(root, file)}:${lineOf(node)} ${node.getText()}`)
      })
  } finally {
    api.close()
  }
}

function findUnder(node: Node, checker: Checker): Node[] {
  const found = [...findAmongChildren(node, checker), ...findReturned(node, checker), ...findMixed(node, checker)]
  node.forEachChild((child) => {
    found.push(...findUnder(child, checker))
  })
  return found
}

function findAmongChildren(node: Node, checker: Checker): JsxChild[] {
  if (!is.isJsxElement(node) && !is.isJsxFragment(node)) return []
  const tag = is.isJsxElement(node) ? node.openingElement.tagName.getText() : 'Fragment'
  if (UNTRANSLATED.includes(tag)) return []
  const children = [...node.children].filter((child) =>
    is.isJsxText(child) ? !child.containsOnlyTriviaWhiteSpaces : !is.isJsxExpression(child) || child.expression,
  )
  return children.filter((child, index) => {
    const expression = is.isJsxExpression(child) && child.expression
    const type = expression && checker.getTypeAtLocation(expression)
    if (!type) return false
    if (hasTexts(type, checker)) return true
    if (!isText(type, checker)) return false
    if (tag === 'Fragment') return true
    const isAfterCondition = index > 0 && is.isJsxExpression(children[index - 1] as JsxChild)
    return children.length > 1 && (isAfterCondition || !isStatic(expression, checker))
  })
}

/** A component that returns a text leaves it beside whatever else its parent holds. */
function findReturned(node: Node, checker: Checker): Node[] {
  if (!is.isReturnStatement(node) || !node.expression) return []
  let owner: Node = node
  while (!is.isFunctionLikeDeclaration(owner)) owner = owner.parent
  if (!is.isFunctionDeclaration(owner) || !/^[A-Z]/.test(owner.name?.text ?? '')) return []
  const type = checker.getTypeAtLocation(node.expression)
  return type && (isText(type, checker) || hasTexts(type, checker)) ? [node] : []
}

/** A list of texts and elements can only be meant as children. */
function findMixed(node: Node, checker: Checker): Node[] {
  const isMap = is.isCallExpression(node) && /\.(map|flatMap)$/.test(node.expression.getText())
  const type = isMap && checker.getTypeAtLocation(node)
  return type && hasTexts(type, checker) && /\bElement\b/.test(checker.typeToString(type)) ? [node] : []
}

const hasTexts = (type: Type, checker: Checker) =>
  membersOf(type).some(
    (member) =>
      member.isTypeReference() && checker.isArrayType(member) && isText(checker.getTypeArguments(member)[0], checker),
  )

const membersOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type])

/** A `ReactNode` is taken to be an element. The browser test guards those that are not. */
function isText(type: Type | undefined, checker: Checker): boolean {
  if (!type || /ReactNode|ReactPortal/.test(checker.typeToString(type))) return false
  return membersOf(type).some(
    (member) =>
      member.flags & (TypeFlags.StringLike | TypeFlags.NumberLike) && !BLANKS.includes(checker.typeToString(member)),
  )
}

function isStatic(expression: Expression, checker: Checker): boolean {
  if (!is.isPropertyAccessExpression(expression)) return is.isStringLiteral(expression)
  return checker.getSymbolAtLocation(expression.name)?.declarations.some(({ path }) => TEXT_FILES.test(path)) ?? false
}
