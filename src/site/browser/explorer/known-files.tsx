/** The counterexamples that the site has: known bugs, and findings. */
const files = document.querySelector<HTMLElement>('#explorer')?.dataset['opened']?.split(' ') ?? []

export const KnownFiles = () => (
  <label>
    counterexample{' '}
    <select
      onChange={({ currentTarget: { value } }) => {
        if (value !== '') location.hash = `file=${value}`
      }}
    >
      <option value="">choose one</option>
      {files.map((name) => (
        <option value={name}>{name.replace(/\.txt$/, '')}</option>
      ))}
    </select>
  </label>
)
