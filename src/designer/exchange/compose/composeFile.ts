// Reads the services of a Compose file (https://compose-spec.io), in each of the spellings that their fields allow.
import type { LocalizedText } from '../../../text/localizedText.ts'
import * as texts from '../importTexts.ts'
import { findCode, yamlToJson } from '../readYaml.ts'
import { BOXES_MAX, type ImportNote, skipped } from '../sketch/sketch.ts'
import { entriesOf, type Fields, fieldsOf, isMapping, listOf, scalarOf, textOf } from './fields.ts'
import { hasUnsetVariable, variablesOf } from './interpolate.ts'
import { isCompose } from './isCompose.ts'
import { MERGE_TAGS, withoutReplaced, withoutTags } from './mergeTags.ts'

export interface ComposeService {
  readonly name: string
  /** Without its tag. Empty if the service builds its own, whose name says nothing about the software. */
  readonly image: string
  /** The folder, the Dockerfile and the stage from which it is built. */
  readonly build: string
  readonly inlineDockerfile: string
  readonly code: Code
  readonly command: string
  readonly profiles: readonly string[]
  /** Such as `host`, `none` or `service:vpn`. If there is one, it replaces the networks. */
  readonly networkMode: string
  readonly networks: readonly string[]
  /** The names under which other services can reach it, in lower case, which DNS does not tell from upper case. */
  readonly hosts: readonly string[]
  readonly dependencies: readonly string[]
  /** The service behind each alias of its `links`, in lower case. */
  readonly linkAliases: ReadonlyMap<string, string>
  /** The dependencies that must have finished before it starts. */
  readonly awaitedJobs: readonly string[]
  /** The values may be secrets. They are only searched for hosts, and never reach a design or a message. */
  readonly environment: readonly (readonly [string, string])[]
  /** Undefined if the file gives something other than a number. */
  readonly replicas: number | undefined
  /** The variables that would change that number if they were set. */
  readonly replicaVariables: readonly string[]
  readonly hasPorts: boolean
  readonly hasHealthCheck: boolean
  readonly isDeployedAsJob: boolean
  /** True only if the file says so, although that is the default. */
  readonly isNeverRestarted: boolean
  /** Their names are in lower case. */
  readonly labels: ReadonlyMap<string, string>
  /** The fields that refer to something outside this file. */
  readonly externalFields: readonly string[]
  /** The variables of its environment whose values come from outside this file. */
  readonly unsetVariables: readonly string[]
  readonly hasUnsetImage: boolean
}

/** What identifies a service's program. Its `context` and `folder` are empty if it is not built. */
interface Code {
  /** The image's name, and then its tag or digest. */
  readonly image: string
  readonly tag: string
  readonly context: string
  /** Where its Dockerfile is. An inline one is in a place of its own. */
  readonly folder: string
  /** The Dockerfile's name, and the stage. */
  readonly recipe: string
}

interface ComposeFile {
  readonly name: string
  readonly services: readonly ComposeService[]
  readonly notes: readonly ImportNote[]
}

export function readComposeFile(text: string): ComposeFile | { readonly why: LocalizedText } {
  const code = findCode(text, isCompose)
  const json = typeof code === 'string' ? yamlToJson(withoutJsonComments(code), MERGE_TAGS) : code
  if (typeof json !== 'string') return json
  const tagged = fieldsOf(JSON.parse(json))
  const file = withoutTags(tagged)
  const definitions = fieldsOf(file.services)
  const names = Object.keys(definitions)
  if (names.length === 0) return { why: file.include ? texts.onlyIncludes : texts.noServices }
  if (names.length > BOXES_MAX) return { why: texts.tooLarge }
  const stray = names.find((name) => !isMapping(definitions[name] ?? {}))
  if (stray !== undefined) return { why: texts.notAService(stray) }
  const layers = (name: string) => layersOf(name, definitions, fieldsOf(tagged.services), [])
  return {
    name: textOf(file.name),
    services: names.map((name) => readService(name, layers(name), fieldsOf(file.networks))),
    notes: file.include ? [skipped('include', texts.otherFile)] : [],
  }
}

const STRING_OR_COMMENT = /("(?:\\.|[^"\\\n])*"?|'[^'\n]*'?)|(?<![:/])\/(?:\/.*|\*[\s\S]{0,5000}?\*\/)/g

/** Removes the comments of a JSON file, which YAML would read as parts of its keys. Lines keep their numbers. */
function withoutJsonComments(code: string): string {
  const bare = code.replace(STRING_OR_COMMENT, (match, string?: string) => string ?? match.replace(/[^\n]/g, ''))
  return bare.trimStart().startsWith('{') ? bare : code
}

/** Returns the definitions that a service extends in this file, followed by its own. `tagged` has them with their tags. */
function layersOf(name: string, definitions: Fields, tagged: Fields, seen: readonly string[]): Fields[] {
  const own = fieldsOf(definitions[name])
  const { file, service = own.extends } = fieldsOf(own.extends)
  if (file || typeof service !== 'string' || !Object.hasOwn(definitions, service) || seen.includes(name)) return [own]
  const inherited = layersOf(service, definitions, tagged, [...seen, name])
  return [...inherited.map((layer) => withoutReplaced(layer, fieldsOf(tagged[name]))), own]
}

/** Merges the layers' builds key by key, as the specification does. A string is a context. */
function buildOf(layers: readonly Fields[]): Fields {
  return Object.assign(
    {},
    ...layers.map(({ build }) => (typeof build === 'string' ? { context: build } : fieldsOf(build))),
  )
}

/** Returns where a service is built, in one spelling: `./api/` with `Dockerfile`, and `api`, are the same build. */
function locateBuild(build: Fields): Omit<Code, 'image' | 'tag'> {
  const partsOf = (path: unknown) =>
    textOf(path)
      .split('/')
      .filter((part) => part !== '' && part !== '.')
  const path = [...partsOf(build.context), ...partsOf(textOf(build.dockerfile) || 'Dockerfile')]
  return {
    context: `/${partsOf(build.context).join('/')}`,
    folder: `/${path.slice(0, -1).join('/')} ${textOf(build.dockerfile_inline).trim()}`,
    recipe: `${path.at(-1)} ${textOf(build.target)}`,
  }
}

function readService(name: string, layers: readonly Fields[], declaredNetworks: Fields): ComposeService {
  const fields: Fields = Object.assign({}, ...layers)
  const merged = (field: string) => [...new Map(layers.flatMap((layer) => entriesOf(layer[field])))]
  const dependsOn = merged('depends_on')
  const aliases = merged('networks').flatMap(([, network]) => listOf(fieldsOf(network).aliases))
  const deploy = new Map(merged('deploy'))
  const writtenReplicas = scalarOf(deploy.get('replicas') ?? fields.scale ?? 1)
  const replicas = textOf(writtenReplicas)
  const labels = [...merged('labels'), ...entriesOf(deploy.get('labels'))]
  const networks = merged('networks').map(([network]) => network)
  const build = fields.build ? buildOf(layers) : undefined
  const imageName = textOf(fields.image).replace(/@.*|:[^/]*$/g, '')
  // Two variables without a value may stand for two images.
  const written = scalarOf(fields.image)
  const tag = hasUnsetVariable(written) ? written : textOf(written).slice(imageName.length) || ':latest'
  const image = build ? '' : imageName
  const links = merged('links').map(([link]) => link.toLowerCase().split(':'))
  return {
    name,
    image,
    build: listOf([build?.context, build?.dockerfile, build?.target]).join(' ').trim(),
    inlineDockerfile: textOf(build?.dockerfile_inline).trim(),
    code: { image: imageName, tag, ...(build ? locateBuild(build) : { context: '', folder: '', recipe: '' }) },
    profiles: listOf(fields.profiles),
    networkMode: textOf(fields.network_mode),
    networks: (networks.length > 0 ? networks : ['default']).map(
      (key) => textOf(fieldsOf(declaredNetworks[key]).name) || key,
    ),
    command: [...listOf(fields.entrypoint), ...listOf(fields.command)].join(' '),
    hosts: [name, textOf(fields.container_name), textOf(fields.hostname), ...aliases]
      .filter(Boolean)
      .map((host) => host.toLowerCase()),
    dependencies: [...dependsOn, ...merged('links')].map(([service]) => service.replace(/:.*/, '')),
    linkAliases: new Map(links.map(([service = '', alias = service]) => [alias, service])),
    awaitedJobs: dependsOn.flatMap(([job, options]) =>
      fieldsOf(options).condition === 'service_completed_successfully' ? [job] : [],
    ),
    environment: merged('environment').map(([variable, value]) => [variable, textOf(value)]),
    replicas: /^\d+$/.test(replicas) ? Number(replicas) : undefined,
    replicaVariables: variablesOf(writtenReplicas),
    hasPorts: merged('ports').length > 0,
    hasHealthCheck: isEnabled(fields.healthcheck),
    isDeployedAsJob: textOf(deploy.get('mode')).endsWith('-job'),
    isNeverRestarted: /^(?:no|none|false)$/.test(
      textOf(fieldsOf(deploy.get('restart_policy')).condition ?? fields.restart),
    ),
    labels: new Map(labels.map(([label, value]) => [label.toLowerCase(), textOf(value)])),
    externalFields: [
      ...(layers[0]?.extends ? ['extends'] : []),
      ...['env_file', 'label_file', 'external_links'].filter((field) => fields[field]),
    ],
    unsetVariables: merged('environment').flatMap(([variable, value]) =>
      value === null || (typeof value === 'string' && hasUnsetVariable(value)) ? variable : [],
    ),
    hasUnsetImage: !build && Boolean(fields.image) && /(?:^|\/)$/.test(image),
  }
}

/** True if there is a health check, and neither of Compose's two ways turns it off. */
function isEnabled(healthCheck: unknown): boolean {
  const { disable, test } = fieldsOf(healthCheck)
  return Boolean(healthCheck) && textOf(disable).toLowerCase() !== 'true' && listOf(test)[0] !== 'NONE'
}
