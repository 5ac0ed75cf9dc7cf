import type { Component } from '../../../designer/design.ts'
import { schemaOfKind } from '../../../designer/document/fieldRules.ts'
import { componentPlace } from '../../../designer/document/guesses.ts'
import * as schema from '../../../designer/document/schema.ts'
import { connectionName, displayName, targetsOf } from '../../../designer/document/wiring.ts'
import { editComponent, isCaller } from '../../../designer/editing/changes.ts'
import { setReplicas } from '../../../designer/editing/operations.ts'
import { KINDS } from '../../../designer/kinds.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { MenuButton } from '../../ui/menu/MenuButton.tsx'
import { designChallengeTexts } from '../challenges/texts.ts'
import { useLockedFields } from '../challenges/useLocks.ts'
import { applyDesign } from '../state/currentDesign.ts'
import { CallerSteps } from './CallerSteps.tsx'
import { ClientRoutes } from './ClientRoutes.tsx'
import { COMPONENT_LABELS, HEALTH_CHECK_LABELS } from './componentLabels.ts'
import { connectItems } from './connectItems.ts'
import type { EditorProps } from './editorProps.ts'
import { Fields } from './fields/Fields.tsx'
import { Fold } from './fields/Fold.tsx'
import { RefusalNote } from './fields/Row.tsx'
import { TextField } from './fields/TextField.tsx'
import { useFocusKeys } from './fields/useFocusKeys.ts'
import { useRefusal } from './fields/useRefusal.ts'
import { GatewayRoutes } from './GatewayRoutes.tsx'
import { guessMarks } from './guessMarks.tsx'
import { LessonNote } from './LessonNote.tsx'
import { Operations } from './Operations.tsx'
import { LESSONS, operationTexts } from './operationTexts.ts'
import { PolicySwitch } from './PolicySwitch.tsx'
import { scaleOffer } from './ScaleOffer.tsx'
import css from './Settings.module.css'
import { settingsTexts } from './texts.ts'

interface Props extends Omit<EditorProps, 'selection'> {
  readonly component: Component
}

export function ComponentSettings({ design, component, onSelect }: Props) {
  const t = useTexts(settingsTexts)
  const text = useText()
  const { help } = useTexts(operationTexts)
  const { id, kind } = component
  const challengeTexts = useTexts(designChallengeTexts)
  const locked = useLockedFields(id)
  const hasLocked = (group: 'main' | 'more') => locked.some((name) => name in COMPONENT_LABELS[kind][group])
  const lockNote = <p className={css.note}>{challengeTexts.locked}</p>
  const edit = (changes: Partial<Component>) => applyDesign(editComponent(design, id, changes))
  const fields = {
    schema: schemaOfKind(schema.component, kind),
    values: component,
    markOf: guessMarks(design, componentPlace(id)),
    statusOf: (name: string) => ({ isLocked: locked.includes(name) }),
    offers: { rate: scaleOffer(design, id) },
    onChange: (edited: Component, name: string) =>
      name === 'replicas' && edited.kind !== 'client'
        ? applyDesign(setReplicas(design, id, edited.replicas))
        : edit(edited),
  }
  return (
    <>
      {(kind === 'cdn' || kind === 'third-party') && (
        <LessonNote subject={text(KINDS[kind].name)} lesson={LESSONS[kind]} help={help[kind]} />
      )}
      <TextField
        label={t.name}
        value={component.name ?? ''}
        placeholder={id}
        onChange={(name) => edit({ name: name || undefined })}
      />
      <Fields {...fields} labels={COMPONENT_LABELS[kind].main} />
      {hasLocked('main') && lockNote}
      <Operations design={design} component={component} />
      {kind === 'load-balancer' && (
        <PolicySwitch
          title={t.healthChecks}
          lesson="load-balancing"
          isOn={component.healthCheck !== undefined}
          onSwitch={(isOn) => edit({ healthCheck: isOn ? schema.healthCheck.parse({}) : undefined })}
        >
          {component.healthCheck && (
            <Fields
              schema={schema.healthCheck}
              labels={HEALTH_CHECK_LABELS}
              values={component.healthCheck}
              onChange={(healthCheck) => edit({ healthCheck })}
            />
          )}
        </PolicySwitch>
      )}
      <Targets design={design} component={component} onSelect={onSelect} />
      {kind === 'client' && !locked.includes('routes') && <ClientRoutes design={design} client={component} />}
      {kind === 'gateway' && <GatewayRoutes design={design} gateway={component} />}
      {isCaller(component) && <CallerSteps design={design} caller={component} />}
      <Fold title={t.more}>
        <Fields {...fields} labels={COMPONENT_LABELS[kind].more} />
        {hasLocked('more') && !hasLocked('main') && lockNote}
        <p className={css.note}>{t.id(id)}</p>
      </Fold>
    </>
  )
}

/** Leads to the component's connections, and adds one. */
function Targets({ design, component, onSelect }: Props) {
  const t = useTexts(settingsTexts)
  const [why, report] = useRefusal()
  const { keyOf, focus } = useFocusKeys()
  const from = component.id
  const items = connectItems(design, component, (refusal, added) => {
    if (!report(refusal) || !added) return
    if (added.from === from) focus('connect', `to ${added.to}`)
    else onSelect({ kind: 'connection', from: added.from, to: added.to })
  })
  return (
    <>
      <div className={css.actions}>
        {targetsOf(design, from).map((to) => (
          <button
            key={to}
            type="button"
            className={controls.button}
            aria-label={t.settingsOf(connectionName(design, { from, to }))}
            data-focus={keyOf(`to ${to}`)}
            onClick={() => onSelect({ kind: 'connection', from, to })}
          >
            <Icon name="arrowRight" size={14} />
            <span>{displayName(design, to)}</span>
          </button>
        ))}
        <MenuButton menuTitle={t.connectFrom(displayName(design, from))} items={items} data-focus={keyOf('connect')}>
          {t.connectTo}
        </MenuButton>
      </div>
      <RefusalNote why={why} />
    </>
  )
}
