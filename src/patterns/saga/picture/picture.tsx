// The picture follows one saga, as a token that visits the services from left to right. An orchestrator sends it to each
// one in turn, whereas in a choreography the services pass it on over a bus. Its track runs under them, and makes a U-turn.

import {
  addPoints,
  type Context,
  column,
  enclose,
  type Form,
  type Link,
  moveBox,
  named,
  node,
  type Part,
  type Picture,
  type Remark,
  row,
  type Scene,
  type SceneProps,
  type Side,
  SPACE,
  sizeOf,
  stretch,
} from '../../../drawing/kit.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { STATUS_STYLES, STEP_LABELS } from '../content/labels.ts'
import type { SagaSettings } from '../parameters.ts'
import { BUS, CLIENT } from '../protocol/messages.ts'
import type { SagaTrace } from '../protocol/trace.ts'
import { type Activity, activityFold } from './activity.ts'
import { featuredSaga } from './featuredSaga.ts'
import { attemptOf, bus, DIRTY_READ, orchestrator, reader, service } from './nodes.ts'
import type { SagaStatus } from './progress.ts'
import { messageLook } from './sagaToken.ts'
import { type Props, stopsOf } from './stops.ts'
import { track } from './track.ts'

const TEXTS = {
  noSaga: { en: 'No saga yet', fr: 'Aucune saga pour l’instant' },
  status: ({ en, fr }: LocalizedText): LocalizedText => ({ en: `Saga ${en}`, fr: `Saga ${fr}` }),
  seen: (services: string): LocalizedText => ({ en: `The reader saw ${services}`, fr: `Le lecteur a vu ${services}` }),
}

/** The track shows these states well enough. */
const UNDER_WAY: readonly SagaStatus[] = ['requested', 'executing', 'compensating']

const MAX_PITCH = 230

/** A run without reads has no need for the reader. */
const hasReader = ({ settings, snapshot, hidden }: Props) =>
  !hidden.includes('reader') &&
  (settings.readShare > 0 || snapshot.operations.some(({ client }) => client === 'reader'))

/** The saga has a number only if there are others, since it is then needed to match the picture with a caption. */
function outcomeOf({ saga, snapshot, lang }: Props): Remark | undefined {
  if (!saga) return undefined
  const isOneOfSeveral = snapshot.operations.some(({ id, client }) => client === CLIENT && id !== saga.saga)
  const name = isOneOfSeveral ? `Saga ${saga.saga}` : 'Saga'
  if (UNDER_WAY.includes(saga.state)) return isOneOfSeveral ? { text: name, tone: 'neutral' } : undefined
  const { title, tone } = STATUS_STYLES[saga.state]
  return { text: `${name} ${title[lang]}`, tone: saga.state === 'compensated' ? 'warning' : tone }
}

/** Puts parts side by side, with `pitch` px between their anchors. */
function spaced(parts: readonly Part[], pitch: number): Part {
  return (context) => {
    const placed = parts.map((part, index) => ({
      ...part(context),
      offset: { x: (index - (parts.length - 1) / 2) * pitch, y: 0 },
    }))
    return {
      extent: enclose(placed.map(({ extent, offset }) => moveBox(extent, offset))),
      draw(at, canvas) {
        for (const [index, { draw, offset }] of placed.entries()) draw(addPoints(at, offset), canvas.child(index))
      },
    }
  }
}

/** Puts the client on the left of `middle`, whose anchor it keeps. */
function withClient(middle: Part, labelsAt: Side): Part {
  return row([node(CLIENT, { labelsAt, whenLow: { labelsAt: 'left' } }), middle], { gap: 'link', anchor: 1 })
}

/** In a choreography, the client calls the first service, and a phone has no room beside it. */
const isClientBelow = (props: Props & Form): boolean => props.variant === 'choreography' && props.isTall

function content(props: Props & Form, context: Context): Part {
  const { variant } = props
  const stops = stopsOf(props)
  const services = stops.map((stop) => service(props, stop.service))
  const widest = Math.max(...services.map((part) => sizeOf(part(context).extent).width))
  const pitch = stretch(widest + SPACE.box, MAX_PITCH, context.spread.x)
  const line = spaced(services, pitch)
  const path = named('track', track(stops, pitch, outcomeOf(props)))
  const readerIfAny = hasReader(props) && reader(props)
  const stack = (hub: Part, middle: Part, below: Part | false) =>
    column([hub, column([middle, path], { gap: 'text' }), below], { gap: 'link' })
  if (variant !== 'choreography') return stack(withClient(orchestrator(props), 'above'), line, readerIfAny)
  if (!isClientBelow(props)) return stack(bus(props, pitch), withClient(line, 'below'), readerIfAny)
  return stack(bus(props, pitch), line, row([node(CLIENT, { labelsAt: 'below' }), readerIfAny], { gap: 'link' }))
}

/** What comes from below reaches a service at its records, on the track. */
function links(props: Props & Form): Link[] {
  return props.topology.links.map(({ a, b }) => {
    if (a === 'reader') return { a, b, to: `${b}Records`, look: 'onDemand' }
    if (a === BUS) return { a, b, from: `${b}Port` }
    return a === CLIENT && isClientBelow(props) ? { a, b, to: `${b}Records` } : { a, b }
  })
}

function scene(props: Props & Form): Scene<SagaTrace> {
  return {
    content: (context) => content(props, context)(context),
    flowsDown: true,
    links: links(props),
    message: (flight) => messageLook(props, flight),
    omits: hasReader(props) ? [] : ['reader'],
  }
}

function describe(props: Props): string {
  const { saga, lang, nameOf } = props
  if (!saga) return `${TEXTS.noSaga[lang]}.`
  const { state, cells, read } = saga
  const steps = cells.map((cell) => `${nameOf(cell.step)} (${STEP_LABELS[cell.state][lang]})`)
  const seen = cells.flatMap(({ step }) => (read?.steps[step] === 'done' ? nameOf(step) : []))
  const attempt = attemptOf(props)
  const sentences = [
    TEXTS.status(STATUS_STYLES[state].title)[lang] + (attempt ? `, ${attempt.text}` : ''),
    steps.join(', '),
    read?.halfDone && `${TEXTS.seen(seen.join(', '))[lang]} (${DIRTY_READ[lang]})`,
  ]
  return `${sentences.filter(Boolean).join('. ')}.`
}

const withSaga = <P extends SceneProps<Activity, SagaSettings, SagaTrace>>(props: P) => ({
  ...props,
  saga: featuredSaga(props.snapshot, props.settings, props.variant, props.folded),
})

export const picture: Picture<Activity, SagaSettings, SagaTrace> = {
  fold: () => activityFold,
  scene: (props) => scene(withSaga(props)),
  describe: (props) => describe(withSaga(props)),
}
