// Guesses from a name that something serves no user's request. Leaving out a real service would hide its faults, so
// an everyday word, such as “flower” or “tests”, counts only if the rest of the name is about infrastructure.
import { anyOf, kindOfName, kindOfProduct, wordsOf } from './guessKind.ts'

const TOOLS = anyOf(`prometheus grafana alert.?manager c.?advisor jaeger zipkin promtail otel otelcol o.tel
  open.?telemetry.collector data.?dog new.relic cloud.?watch splunk kibana logstash fluentd fluent.bit filebeat telegraf
  netdata dozzle adminer pg.?admin pgweb php.?my.?admin mongo.express redis.commander redis.?insight kafka.ui kafdrop akhq
  opensearch.dashboard portainer certbot autoheal mailhog mailpit mailcatcher maildev zoo.?keeper load.?generator
  swagger.ui discovery.server config.server schema.registry`)
const TOOL_WORDS = anyOf('(?<=.)exporter loki tempo flower control.center watchtower sentinel locust k.6 consul eureka')
const JOBS = /^(?:init|migrate)\b|\b(?:init|migrat(?:e|or|ions?)|seeder|flyway|liquibase)$/
const JOB_WORDS = anyOf('setup seed backup test')
const INFRASTRUCTURE = anyOf(`\\d+ server agent master worker node ui db database data celery cp enterprise metric log
  blackbox statsd jmx mysqld e.2.e unit integration smoke load api app frontend backend`)

export const isTool = (name: string): boolean => wordsOf(name).search(TOOLS) >= 0 || isOnlyAbout(name, TOOL_WORDS)
/** True for a name that a tool and a real service could both have. */
export const namesRegistry = (name: string): boolean => /^(?:discovery|service registry)$/.test(wordsOf(name))
export const isJob = (name: string): boolean => JOBS.test(wordsOf(name)) || isOnlyAbout(name, JOB_WORDS)
/** True for “Celery beat”, which would pass for a worker. A plain “scheduler” may be a service that books meetings. */
export const namesScheduler = (name: string): boolean =>
  kindOfName(name) === 'worker' && /\b(?:beat|scheduler)\b/.test(wordsOf(name))

function isOnlyAbout(name: string, subject: RegExp): boolean {
  const words = wordsOf(name)
  const others = words.replace(subject, '').replace(INFRASTRUCTURE, '').match(/\S+/g) ?? []
  return words.search(subject) >= 0 && others.every(kindOfProduct)
}
