import { type ReactNode, useEffect, useRef } from 'react'

interface Props {
  readonly as: 'h1' | 'h2'
  readonly className: string | undefined
  readonly children: ReactNode
}

/** The heading of a question or of a score. It takes the focus, because the button that led to it is gone. */
export function StepHeading({ as: Heading, className, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    heading.current?.focus()
    scrollTo(0, 0)
  }, [])
  return (
    <Heading ref={heading} className={className} tabIndex={-1}>
      {children}
    </Heading>
  )
}
