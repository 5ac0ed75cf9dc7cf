import { type ComponentProps, type MouseEvent, useState } from 'react'
import controls from '../components/controls.module.css'
import { Menu, type MenuItem } from './Menu.tsx'

interface Props extends ComponentProps<'button'> {
  readonly menuTitle: string
  readonly items: readonly MenuItem[]
}

/** A button that opens a menu. It is left out if there is nothing to choose. */
export function MenuButton({ menuTitle, items, ...button }: Props) {
  const [position, setPosition] = useState<{ x: number; y: number } | null>(null)
  if (items.length === 0) return null
  const open = ({ currentTarget }: MouseEvent) => {
    const { left, bottom } = currentTarget.getBoundingClientRect()
    setPosition({ x: left, y: bottom })
  }
  return (
    <>
      <button
        type="button"
        className={controls.button}
        aria-haspopup="menu"
        aria-expanded={position !== null}
        onClick={open}
        {...button}
      />
      {position && (
        <Menu title={menuTitle} note="" groups={[items]} position={position} onClose={() => setPosition(null)} />
      )}
    </>
  )
}
