import type { Design } from '../design.ts'
import { chat } from './interviews/chat.ts'
import { newsFeed } from './interviews/newsFeed.ts'
import { paymentService } from './interviews/paymentService.ts'
import { ticketSales } from './interviews/ticketSales.ts'
import { urlShortener } from './interviews/urlShortener.ts'
import { videoSite } from './interviews/videoSite.ts'
import { newsSite } from './newsSite.ts'
import { payments } from './payments.ts'
import { shop } from './shop.ts'
import { designOfTemplate, type InterviewTemplate, type Template } from './template.ts'
import { webApp } from './webApp.ts'

export const STARTER_TEMPLATES: readonly Template[] = [shop, webApp, newsSite, payments]

export const INTERVIEW_TEMPLATES: readonly InterviewTemplate[] = [
  urlShortener,
  newsFeed,
  chat,
  videoSite,
  ticketSales,
  paymentService,
]

export const TEMPLATES: readonly Template[] = [...STARTER_TEMPLATES, ...INTERVIEW_TEMPLATES]

/** A design does not record its origin. It is recognised for as long as it has all the components of the template. */
export function findInterviewTemplate({ components }: Design): InterviewTemplate | undefined {
  return INTERVIEW_TEMPLATES.find((template) =>
    designOfTemplate(template, 'en').components.every(({ id, kind }) =>
      components.some((component) => component.id === id && component.kind === kind),
    ),
  )
}
