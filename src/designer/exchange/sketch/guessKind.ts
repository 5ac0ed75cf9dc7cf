// Guesses what a component is from the words of its name, or of its container image.
import type { Kind } from './sketch.ts'

/** Matches the longest of these words, or its plural, in the result of `wordsOf`. A dot stands for a space. */
export function anyOf(words: string): RegExp {
  const longestFirst = words.split(/\s+/).toSorted((a, b) => b.length - a.length)
  return new RegExp(`\\b(?:${longestFirst.join('|')})s?\\b`, 'g')
}

const POOLERS = 'pooler pg.?bouncer pg.?pool pg.?cat supavisor proxy.?sql max.?scale'

const PRODUCTS: Partial<Record<Kind, RegExp>> = {
  'load-balancer': anyOf(`nginx haproxy traefik envoy caddy openresty alb elb nlb ${POOLERS}`),
  gateway: anyOf('kong tyk krakend apisix zuul cloud.?front cloudflare varnish'),
  cache: anyOf('redis memcached? valkey key.?db dragonfly hazelcast elasti.?cache redismod'),
  queue: anyOf(`kafka rabbit rabbit.?mq active.?mq rocket.?mq nats pulsar redpanda sqs sns kinesis mosquitto emqx
    beanstalkd nsqd`),
  database: anyOf(`postgres postgre.?sql postgis pgvector my.?sql maria.?db percona mongo mongo.?db cassandra scylla
    dynamo.?db cockroach couch.?db couchbase elastic.?search open.?search solr meilisearch click.?house influx.?db
    timescale.?db sql.?server mssql azure.sql.edge sqlite oracle neo.4.j rds aurora spanner bigtable s.3 min.?io etcd
    qdrant`),
}

const ROLES: Record<Exclude<Kind, 'cdn' | 'third-party'>, RegExp> = {
  client:
    anyOf(`client user customer visitor browser mobile mobile.app client.app client.application i.?os i.?os.app android android.app internet utilisateur
    navigateur shopper customer.app user.app`),
  gateway: anyOf('gateway gateway.service gw ingress router cdn passerelle'),
  'load-balancer': anyOf(`balancer loadbalancer lb proxy repartiteur ${POOLERS}`),
  service: anyOf(
    `service svc microservice api app application backend frontend payment.gateway sms.gateway producer publisher ui manager connector
    warmer invalidator refresher cleaner migrator`,
  ),
  cache: anyOf('cache cache.store cache.storage'),
  database: anyOf('db database datastore store storage sql warehouse read.replica bdd base.de.donnee'),
  queue: anyOf('queue mq broker topic bus pub.?sub dlq event.stream redis.stream file.d.attente file.de.message'),
  worker: anyOf('worker worker.service consumer.service consumer subscriber sidekiq celery consommateur'),
}

/** Splits `ordersDB_2` into `orders db 2`. */
export function wordsOf(name: string): string {
  const spaced = name
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
  return (spaced.toLowerCase().match(/\p{L}+|\d+/gu) ?? []).join(' ')
}

export const mentionsNginx = (text: string): boolean => /nginx|openresty/i.test(text)

/** True for Redis and its forks. Memcached has no lists or streams. */
export const mayHoldJobs = (text: string): boolean => /redis|valkey|key.?db|dragonfly/i.test(text)

const POOLER_NAMES = anyOf(POOLERS)
export const namesPooler = (name: string): boolean => wordsOf(name).search(POOLER_NAMES) >= 0

const SENDERS = anyOf('smtp e.?mail mail mailer postfix exim sms notification notifier courriel')
/** True for a service that sends mail or other notifications. */
export const namesSender = (name: string): boolean => wordsOf(name).search(SENDERS) >= 0

const CDNS = anyOf('cdn cloud.?front fastly akamai')

/** A “CDN purge service” is not one. */
export const namesCdn = (name: string): boolean => wordsOf(name).search(CDNS) >= 0 && kindOfName(name) !== 'service'

/** It leaves out the brands that are everyday words, such as Square and Segment. */
const VENDORS =
  anyOf(`stripe pay.?pal adyen braintree mollie klarna plaid razorpay twilio vonage send.?grid mailgun mailchimp
  mailjet postmark brevo resend ses fcm apns one.?signal open.?ai open.?router chat.?gpt gpt anthropic claude gemini mistral
  cohere groq deep.?seek bedrock hugging.?face eleven.?labs deepgram deep.?l auth.0 okta cognito firebase google git.?hub
  slack discord telegram whats.?app facebook algolia mapbox cloudinary salesforce hub.?spot zendesk shopify re.?captcha
  turnstile`)
const VENDOR_DETAILS =
  anyOf(`api rest gateway provider payment paiement checkout billing e.?mail mail sms push mock aws amazon
  azure cloudflare ai llm model embedding whisper auth o.?auth sso map translate com io \\d+(?:.o)?`)
const OUTSIDE_NAME =
  /^(?:external|third party|3 rd party)\b.*\b(?:api|service|system|provider|gateway)s?$|\bextern(?:al|e)$/

/** A “Stripe adapter” or an “External API connector” is the user's own code. */
export function namesThirdParty(name: string): boolean {
  const words = wordsOf(name)
  const rest = words.replace(VENDORS, '').replace(VENDOR_DETAILS, '')
  return OUTSIDE_NAME.test(words) || (mentionsVendor(name) && rest.trim() === '')
}

export const mentionsVendor = (name: string): boolean => wordsOf(name).search(VENDORS) >= 0

const OUTSIDE_GROUP =
  /^(?:\w+ (?:externes?|tiers)|(?:externals?|third part(?:y|ies)|3 rd party|saas)(?: (?:api|service|system|provider|dependencie|integration)s?)?)$/

/** True for the title of a subgraph, or a class, that gathers what other companies run. */
export const namesOutside = (title: string): boolean => OUTSIDE_GROUP.test(wordsOf(title))

const NAME_SERVERS = anyOf('dns (?:core|power|geo).?dns dnsmasq route.53 name.?server serveur.de.nom')
const NAME_SERVER_DETAILS = anyOf(`aws amazon azure google gcp cloud cloudflare public private internal external global
  server serveur service provider resolver lookup resolution routing failover \\d+`)

/** A “DNS API” is the user's own code, and a “DNS load balancer” or a “DNS and CDN” may carry requests. */
export function namesNameServer(name: string): boolean {
  const words = wordsOf(name)
  return words.search(NAME_SERVERS) >= 0 && hasOnly(words, [NAME_SERVERS, NAME_SERVER_DETAILS])
}

const PRODUCT_DETAILS = anyOf(`aws amazon azure google cloud apache cluster server instance node shard primary master
  leader bucket table index fifo \\d+`)

/** True for “Postgres Sink” and “Write to DB”. “Orders DB” ends with what it is, and “Redis cluster” says nothing else. */
export function onlyMentionsKind(name: string): boolean {
  const [kind, words] = [kindOfName(name), wordsOf(name)]
  if (kind === undefined || kind === 'cdn' || kind === 'third-party') return false
  const [subject = ''] = words.replace(PRODUCT_DETAILS, '').split(/ (?:to|into|vers) /)
  const endsWithRole = subject.trim().split(ROLES[kind]).at(-1) === ''
  return !endsWithRole && !hasOnly(words, [...Object.values(PRODUCTS), ROLES[kind], PRODUCT_DETAILS])
}

function hasOnly(words: string, patterns: readonly RegExp[]): boolean {
  return patterns.reduce((rest, pattern) => rest.replace(pattern, ''), words).trim() === ''
}

export function kindOfProduct(name: string): Kind | undefined {
  return lastMatch(wordsOf(name), PRODUCTS)
}

/** A role outweighs a product, and the last role decides: a "Redis queue" is a queue, and a "Queue worker" a worker. */
export function kindOfName(name: string): Kind | undefined {
  const words = wordsOf(name)
  const role = lastMatch(words, ROLES)
  const product = lastMatch(words, PRODUCTS)
  if (role !== 'client') return role ?? product
  // Such a word often qualifies something else, as in "User profiles", so it must end the name.
  const ending = words.split(ROLES.client).at(-1) ?? ''
  return product ?? (/^(?: \w| device| request| traffic)?s?$/.test(ending) ? role : undefined)
}

function lastMatch(words: string, patterns: Partial<Record<Kind, RegExp>>): Kind | undefined {
  const matches = Object.entries(patterns).flatMap(([kind, pattern]) =>
    [...words.matchAll(pattern)].map((match) => ({
      kind: kind as Kind,
      start: match.index,
      end: match.index + match[0].length,
    })),
  )
  return matches.toSorted((a, b) => b.end - a.end || a.start - b.start)[0]?.kind
}
