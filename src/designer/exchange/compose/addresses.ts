// Finds the addresses in a service's environment and command. They may hold secrets, so no function returns one.
import { mentionsVendor } from '../sketch/guessKind.ts'
import type { ComposeService } from './composeFile.ts'
import { isLabelledFor } from './reachability.ts'

type Setting = readonly [name: string, value: string]

const settingsOf = ({ environment, command }: ComposeService): Setting[] => [...environment, ['command', command]]

export function addressedBy(caller: ComposeService, services: readonly ComposeService[]): ComposeService[] {
  const hosts = new Set(settingsOf(caller).flatMap((setting) => hostsIn(caller, setting, ADDRESS_VARIABLE)))
  return services.filter((service) => service.hosts.some((host) => hosts.has(host)) || isLabelledFor(caller, service))
}

/** Returns the names of the settings that hold a host which the file does not define, or that are a provider's. */
export function findOutsideSettings(caller: ComposeService, services: readonly ComposeService[]): string[] {
  const isOutside = (host: string) => !LOCAL_HOST.test(host) && !services.some(({ hosts }) => hosts.includes(host))
  return settingsOf(caller).flatMap(([name, value]) => {
    const hosts = hostsIn(caller, [name, value.replace(FILE_URL, '')], HOST_VARIABLE).filter((host) =>
      HOST_NAME.test(host),
    )
    return (hosts.length > 0 ? hosts.some(isOutside) : mentionsVendor(name)) ? name : []
  })
}

export const hasUnsetAddress = ({ unsetVariables }: ComposeService): boolean =>
  unsetVariables.some((variable) => ADDRESS_VARIABLE.test(variable))

const ADDRESS_VARIABLE =
  /(?:host|hostname|server|addr|address|url|uri|endpoint|broker|node|upstream|backend|seed|point|_base|dsn)(?:e?s)?$/i
/** These variables list who may call the service. */
const CALLERS_VARIABLE = /cors|origins?$|allowed|trusted|no_proxy|virtual_host/i
/** The start of a gRPC target, as in `dns:orders`. In `dns://10.0.0.2:53/orders`, the authority is only the name server. */
const RESOLVER = /(?<![^\s,;="'])(?:dns|xds):(?:\/\/[^\s/]*\/(?=\w)|(?=[a-zA-Z]))/g
/**
 * A host in a URL or a connection string, or before a port. A path names none, as in `wss:///chat` once its variable is
 * gone, except in a gRPC target, such as `dns:///orders`.
 */
const HOST =
  /(?:(?<![\w/])\/\/|\b(?:dns|xds|grpc|passthrough|discovery|kubernetes):\/{3}|\b(?:host|server|data source)=(?:tcp:)?)([\w.-]+)|(?<![\w./-])([\w.-]+):\d{2,5}\b/gi
/** A word that names no service needs more evidence: `CACHE_BACKEND=memory` is no address. */
const HOST_VARIABLE = /(?:host|hostname|server|addr|address|endpoint|broker)(?:e?s)?$/i
const HOST_NAME = /^(?!(?:true|false)$)(?:[\d._-]*[a-z][\w.-]*|\d+(?:\.\d+){3})$/
const LOCAL_HOST = /^(?:(?:.*\.)?localhost|127\.[\d.]+|0\.0\.0\.0)$/
const FILE_URL = /\b(?:file|unix|sqlite\w*):\S*/gi

/** In lower case. A bare word counts only in a variable that holds an address: `POSTGRES_USER=postgres` names no host. */
function hostsIn({ linkAliases }: ComposeService, [variable, value]: Setting, addressVariable: RegExp): string[] {
  if (CALLERS_VARIABLE.test(variable)) return []
  const urls = value.replace(/\/\/[^\s/]*@/g, '//').replace(RESOLVER, '//')
  const addressed = [...urls.matchAll(HOST)].map(([, inUrl, beforePort]) => inUrl ?? beforePort ?? '')
  const bare = value.split(/[\s,;"']+/).map((word) => word.replace(/:$/, ''))
  const hosts = [...addressed, ...(addressVariable.test(variable) ? bare : [])].map((host) => host.toLowerCase())
  return hosts.map((host) => linkAliases.get(host) ?? host)
}
