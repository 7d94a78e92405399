/** `--only TEXT`, which may be repeated. */
import { isSelected } from '../../conform/suite/earlier-titles.js'
import { UsageError } from '../usage.js'

/** Throws {@link UsageError} for a text that selects nothing. @param where narrows "no case" in that message */
export function selectByName<Each extends { readonly name: string }>(
  all: readonly Each[],
  only: readonly string[],
  where = '',
): readonly Each[] {
  const unknown = only.find((text) => !all.some(({ name }) => isSelected(name, [text])))
  if (unknown !== undefined) throw new UsageError(`no case${where} has "${unknown}" in its name`)
  return all.filter(({ name }) => isSelected(name, only))
}
