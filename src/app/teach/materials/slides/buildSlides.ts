import { listPoints, type Plan, type SlidePart, totalMinutes } from '../../../../runs/plans/plan.ts'
import { formatMinutes } from '../../../learn/course/formatMinutes.ts'
import { openingStory } from '../../../learn/course/openingStory.ts'
import { sharedPlanLink } from '../../../learn/course/sharedPlanLink.ts'
import { MESSAGES } from '../../../ui/i18n/messages.ts'
import { askHostAbout } from '../../hosting/askHost.ts'
import { type JobControl, mapInTurn } from '../job.ts'
import type { ExportEnvironment, MaterialSource } from '../source.ts'
import { assignmentSlide } from './assignmentSlide.ts'
import type { Slide } from './slide.ts'
import { storySlides } from './storySlides.ts'

/** Returns the slides of a story, or of every part of a plan. */
export async function buildSlides(
  source: MaterialSource,
  environment: ExportEnvironment,
  control: JobControl,
): Promise<Slide[]> {
  if (!('parts' in source)) return storySlides(source, [], environment, control)
  const slidesByPart = await mapInTurn(source.parts, control, async (part, index, partControl) => {
    const position = [MESSAGES[environment.lang].walkthrough.part(index + 1, source.parts.length)]
    if (part.kind === 'slide') return [pointsSlide(part, position, environment)]
    const story = openingStory(part)
    const slides = story ? await storySlides(story, position, environment, partControl) : []
    if (part.kind === 'story') return slides
    // The assignment takes the place of a prediction's ending.
    return [...slides.slice(0, -1), await assignmentSlide(part, position, environment)]
  })
  return [await planCover(source, environment), ...slidesByPart.flat()]
}

function pointsSlide({ title, points }: SlidePart, context: readonly string[], { lang }: ExportEnvironment): Slide {
  return { kind: 'points', context, heading: title[lang], points: listPoints(points?.[lang]) }
}

async function planCover(plan: Plan, { lang, baseUrl }: ExportEnvironment): Promise<Slide> {
  await askHostAbout(plan)
  return {
    kind: 'cover',
    context: [formatMinutes(totalMinutes(plan.parts))[lang]],
    heading: plan.title[lang],
    link: baseUrl + (await sharedPlanLink(plan)).hash,
    points: plan.parts.map(({ title }) => title[lang]),
  }
}
