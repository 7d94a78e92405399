/** Links to rules and clauses. Other texts are shown unchanged. */
export const RuleLinks = ({ rules }: { rules: readonly string[] }) => (
  <span class="rules">
    {rules.map((id) =>
      /^[A-Z]+-\d+[a-z]?$/.test(id) ? (
        <a class="id" href={`${pageOfRule(id)}#${id}`} target="_blank">
          {id}
        </a>
      ) : (
        id
      ),
    )}
  </span>
)

export const pageOfRule = (id: string): string => `${id.slice(0, id.lastIndexOf('-')).toLowerCase()}.html`
