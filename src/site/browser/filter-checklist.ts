/** Filters the checklist of the traceability page by conformance class. The address keeps the choice: `?class=Peer`. */
export function filterChecklist(): void {
  const table = document.querySelector('#checklist ~ .table')
  const rows = [...(table?.querySelectorAll<HTMLTableRowElement>('tr:has([data-column=class])') ?? [])]
  if (table === null || rows.length === 0) return
  const classOf = (row: Element) => row.querySelector('[data-column=class]')!.textContent
  const address = new URL(location.href)
  const select = document.createElement('select')
  for (const name of new Set(['all', ...rows.map(classOf)]))
    select.add(new Option(name, name, false, name === address.searchParams.get('class')))
  const filter = () => {
    for (const row of rows) row.style.display = ['all', classOf(row)].includes(select.value) ? '' : 'none'
  }
  select.addEventListener('change', () => {
    address.searchParams.set('class', select.value)
    history.replaceState(null, '', address)
    filter()
  })
  const label = document.createElement('label')
  label.append('Class ', select)
  table.before(label)
  filter()
}
