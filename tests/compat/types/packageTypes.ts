// Describes the package's declarations as paths that a program can follow from an export, such as `Report .claims [] .id :string`.
// A release is recorded as these paths, since assignability would not notice an optional field that has gone.
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { API, type Checker, ObjectFlags, SignatureKind, SymbolFlags, type Type, TypeFlags } from 'typescript/sync'

/**
 * An export's name, followed by steps: `.field`, `()` for a result, `[]` for an item, `<crash>` for one member of a
 * union, and `:string` or `:"held"` for a value.
 */
export type Path = readonly string[]

/** Where each step leads. It leads to several types if the members of a union share it. */
type Steps = ReadonlyMap<string, readonly Type[]>

interface PackageTypes {
  has(path: Path): boolean
  /** Describes each type only once, at the shortest path to it. */
  listPaths(): Path[]
}

/** The step of a type that is neither null nor undefined, so that a program may use it without a check. */
const PRESENT = '!'

/** Emits the declarations of the project in `root`, as its build does, and passes them to `read`. */
export function readPackageTypes<Result>(root: string, read: (types: PackageTypes) => Result): Result {
  const folder = join(root, '.cache/types/compat')
  const compiler = join(root, 'node_modules/typescript/bin/tsc')
  spawnSync(process.execPath, [compiler, '-p', 'tsconfig.api.json', '--outDir', folder], { cwd: root })
  const config = join(folder, 'tsconfig.json')
  const entry = join(folder, 'api/index.d.ts')
  writeFileSync(config, JSON.stringify({ extends: join(root, 'tsconfig.base.json'), files: [entry] }))
  const api = new API({ cwd: root })
  try {
    const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config)
    const file = project?.program.getSourceFile(entry)
    const module = file && project?.checker.getSymbolAtLocation(file)
    if (!project || !module) throw new Error(`${entry} was not emitted.`)
    const { checker } = project
    const exports = checker.getExportsOfModule(module).map((symbol): [string, Type[]] => {
      const target = symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
      const type =
        target.flags & SymbolFlags.Value ? checker.getTypeOfSymbol(target) : checker.getDeclaredTypeOfSymbol(target)
      return [symbol.name, type ? [type] : []]
    })
    return read(explore(new Map(exports), checker))
  } finally {
    api.close()
  }
}

function explore(exports: Steps, checker: Checker): PackageTypes {
  const cache = new Map<string, Steps>()
  const keyOf = (types: readonly Type[]) => types.flatMap(membersOf).map(({ id }) => id)
  function stepsFrom(types: readonly Type[]): Steps {
    const key = keyOf(types).join()
    const steps = cache.get(key) ?? findSteps(types.flatMap(membersOf), checker)
    cache.set(key, steps)
    return steps
  }
  return {
    has([name = '', ...steps]) {
      return steps.reduce((types, step) => types && stepsFrom(types).get(step), exports.get(name)) !== undefined
    },
    listPaths() {
      const described = new Set<string>()
      const queue = [...exports].map(([name, types]) => ({ path: [name], types }))
      const paths: Path[] = []
      // Iterating over an array also visits the items added during the loop.
      for (const { path, types } of queue) {
        const objects = keyOf(types.flatMap(membersOf).filter(isObject)).join()
        const isNew = objects === '' || !described.has(objects)
        described.add(objects)
        const steps = [...stepsFrom(types)].filter(([step]) => isNew || step === PRESENT)
        if (steps.length === 0) paths.push(path)
        for (const [step, next] of steps) queue.push({ path: [...path, step], types: next })
      }
      return paths
    },
  }
}

const membersOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type])

const isObject = (type: Type): boolean => type.isObjectType() || type.isIntersectionType()

function findSteps(members: readonly Type[], checker: Checker): Steps {
  const steps = new Map<string, Type[]>()
  const add = (step: string, ...types: (Type | undefined)[]) =>
    steps.set(step, [...new Set([...(steps.get(step) ?? []), ...types.flatMap((type) => type ?? [])])])
  const present = members.filter(({ flags }) => !(flags & (TypeFlags.Undefined | TypeFlags.Null)))
  if (present.length > 0 && present.length === members.length) add(PRESENT)
  const isTagged = new Set(present.map((type) => findTags(type, checker).join())).size > 1
  for (const type of present) {
    const tags = isTagged ? findTags(type, checker) : []
    if (tags.length > 0) for (const tag of tags) add(`<${tag}>`, type)
    else if (!isObject(type)) add(`:${checker.typeToString(type).replaceAll(' ', '_')}`)
    else if (isFromLibrary(type)) add('[]', ...(type.isTypeReference() ? checker.getTypeArguments(type) : []))
    else {
      for (const field of checker.getPropertiesOfType(type)) add(`.${field.name}`, checker.getTypeOfSymbol(field))
      for (const { valueType } of checker.getIndexInfosOfType(type)) add('[]', valueType)
      for (const call of checker.getSignaturesOfType(type, SignatureKind.Call))
        add('()', checker.getReturnTypeOfSignature(call))
    }
  }
  return steps
}

/** Returns the values of `type` or `kind` that tell an object from the other members of its union. */
function findTags(type: Type, checker: Checker): string[] {
  const field = isObject(type) && (checker.getPropertyOfType(type, 'type') ?? checker.getPropertyOfType(type, 'kind'))
  const tag = field && checker.getTypeOfSymbol(field)
  return (tag ? membersOf(tag) : []).flatMap((value) => (value.isStringLiteralType() ? value.value : []))
}

/** True for an array, a promise or a machine, whose fields are not ours. `Pick` and `Record` do hold our fields. */
function isFromLibrary(type: Type): boolean {
  if (!type.isObjectType() || type.objectFlags & ObjectFlags.Mapped) return false
  return type.getSymbol()?.declarations.every(({ path }) => path.includes('/node_modules/')) ?? true
}
