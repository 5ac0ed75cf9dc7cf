import type { Design, Objective } from '../../../designer/design.ts'
import { schemaOfKind } from '../../../designer/document/fieldRules.ts'
import { objectivePlace } from '../../../designer/document/guesses.ts'
import * as schema from '../../../designer/document/schema.ts'
import { displayName } from '../../../designer/document/wiring.ts'
import { hasSubject, newObjectives } from '../../../designer/editing/objectives.ts'
import { allRoutes } from '../../../designer/editing/routes.ts'
import { describeObjective } from '../../../designer/objectives/wording.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import type { MenuItem } from '../../ui/menu/Menu.tsx'
import { MenuButton } from '../../ui/menu/MenuButton.tsx'
import { applyDesign } from '../state/currentDesign.ts'
import { OBJECTIVE_FORMS } from './designLabels.ts'
import { ChoiceField } from './fields/ChoiceField.tsx'
import { Fields } from './fields/Fields.tsx'
import { Disclosure } from './fields/Fold.tsx'
import { type Refusal, RefusalNote } from './fields/Row.tsx'
import { useItemList } from './fields/useItemList.ts'
import { guessMarks } from './guessMarks.tsx'
import { LessonNote } from './LessonNote.tsx'
import css from './Settings.module.css'
import { settingsTexts } from './texts.ts'

export function Objectives({ design }: { readonly design: Design }) {
  const t = useTexts(settingsTexts)
  const text = useText()
  const list = useItemList()
  const { objectives } = design
  const apply = (edited: readonly Objective[]) => applyDesign({ ...design, objectives: edited })
  const additions = newObjectives(design).map(
    (objective): MenuItem => ({
      icon: 'plus',
      title: text(OBJECTIVE_FORMS[objective.kind].title),
      onSelect: () => list.placed(objectives.length, apply([...objectives, objective])),
    }),
  )
  return (
    <>
      <div className={css.header}>
        <h3>{t.objectives}</h3>
        <MenuButton
          className={controls.icon}
          title={t.addObjective}
          aria-label={t.addObjective}
          menuTitle={t.addObjective}
          items={additions}
          data-focus={list.addKey}
        >
          <Icon name="plus" size={18} />
        </MenuButton>
      </div>
      {objectives.map((objective, index) => (
        <Disclosure
          key={index}
          {...list.item(index)}
          title={text(describeObjective(withNames(design, objective)).title)}
        >
          <ObjectiveFields
            design={design}
            objective={objective}
            onChange={(edited) => apply(objectives.with(index, edited))}
          />
          <IconButton
            icon="trash"
            size={18}
            className={css.remove}
            title={t.removeObjective}
            onClick={() => list.removed(index, apply(objectives.toSpliced(index, 1)))}
          />
        </Disclosure>
      ))}
      <RefusalNote why={list.why} />
    </>
  )
}

function withNames(design: Design, objective: Objective): Objective {
  if ('client' in objective && objective.client) return { ...objective, client: displayName(design, objective.client) }
  return 'queue' in objective && objective.queue
    ? { ...objective, queue: displayName(design, objective.queue) }
    : objective
}

interface Props {
  readonly design: Design
  readonly objective: Objective
  onChange(objective: Objective): Refusal
}

function ObjectiveFields({ design, objective, onChange }: Props) {
  const t = useTexts(settingsTexts)
  const text = useText()
  const { kind } = objective
  const { title, lesson } = OBJECTIVE_FORMS[kind]
  const countsRequests = 'percent' in objective
  const routes = allRoutes(design).map((id) => ({ id }))
  const scope = (field: 'client' | 'route' | 'queue', all: string, candidates: readonly { id: string }[]) => (
    <ChoiceField
      label={t[field]}
      value={Reflect.get(objective, field) ?? ''}
      options={[
        { id: '', name: all },
        ...candidates.filter(({ id }) => hasSubject(design, { ...objective, [field]: id })),
      ]}
      onChange={(id) => onChange({ ...objective, [field]: id || undefined })}
    />
  )
  return (
    <>
      {lesson && (
        <LessonNote subject={text(title)} lesson={lesson} help={text(describeObjective(objective).sentence)} />
      )}
      <Fields
        schema={schemaOfKind(schema.objective, kind)}
        labels={OBJECTIVE_FORMS[kind].labels}
        values={objective}
        markOf={guessMarks(design, objectivePlace(design.objectives.indexOf(objective)))}
        onChange={onChange}
      />
      {countsRequests && scope('client', t.allClients, design.components)}
      {countsRequests && scope('route', t.allRoutes, routes)}
      {kind === 'backlog' && scope('queue', t.allQueues, design.components)}
    </>
  )
}
