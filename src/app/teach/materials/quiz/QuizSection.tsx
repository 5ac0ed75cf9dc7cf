// Saves the questions of a story or a plan as a Moodle XML file.
import { Icon } from '../../../../view/icons.tsx'
import { quizSubject } from '../../../learn/course/quiz.ts'
import { saveFile } from '../../../ui/browser/saveFile.ts'
import { toFileName } from '../../../ui/browser/toFileName.ts'
import controls from '../../../ui/components/controls.module.css'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { browserEnvironment } from '../environment.ts'
import { JobSection } from '../JobSection.tsx'
import type { MaterialSource } from '../source.ts'
import { useExportJob } from '../useExportJob.ts'
import { buildQuiz } from './buildQuiz.ts'
import css from './QuizSection.module.css'
import { type QuizFile, toQuizFiles } from './quizFiles.ts'
import { quizTexts } from './texts.ts'

export function QuizSection({ source }: { readonly source: MaterialSource }) {
  const { language } = useMessages()
  const texts = useTexts(quizTexts)
  const [job, save] = useExportJob(async (control) => {
    const categories = await buildQuiz(source, browserEnvironment(language), control)
    const files = toQuizFiles(categories, toFileName(quizSubject(source)[language], 'moodle'))
    // Browsers block a page that starts several downloads, so the pieces of a large file each get a button.
    if (files[0]) saveFile(files[0].name, files[0].content)
    return files
  })
  const describeResult = ([file, ...pieces]: readonly QuizFile[]) => {
    if (!file) return texts.noQuestions
    const saved = texts.saved(file.name, texts.contents(file.questionCount, file.content.size))
    return pieces.length > 0 ? `${saved} ${texts.split(pieces.length)}` : saved
  }
  return (
    <JobSection
      title={texts.title}
      help={'chapterName' in source ? `${texts.help} ${texts.wholeChapter}` : texts.help}
      job={job}
      runningText={texts.preparing}
      describeResult={describeResult}
      button={
        <button type="button" className={controls.button} onClick={save}>
          <Icon name="save" size={16} />
          {texts.save}
        </button>
      }
    >
      {job.status === 'done' && job.result.length > 1 && <FileList files={job.result.slice(1)} />}
    </JobSection>
  )
}

function FileList({ files }: { readonly files: readonly QuizFile[] }) {
  const texts = useTexts(quizTexts)
  return (
    <ul className={css.files}>
      {files.map(({ name, content, questionCount }) => (
        <li key={name}>
          <button type="button" className={controls.button} onClick={() => saveFile(name, content)}>
            <Icon name="save" size={16} />
            <span>{name}</span>
          </button>
          <span>{texts.contents(questionCount, content.size)}</span>
        </li>
      ))}
    </ul>
  )
}
