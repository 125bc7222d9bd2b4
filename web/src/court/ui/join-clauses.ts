/**
 * Joins texts that users typed into one sentence, separated by semicolons. A full stop, comma or
 * semicolon that a user typed just before a separator is dropped.
 */
export const joinClauses = (clauses: string[]): string =>
  clauses
    .map((clause, i) => {
      if (i === clauses.length - 1) return clause
      const bare = clause.replace(/[\s。．.，,；;]+$/, '')
      return /[？！?!…]$/.test(bare) ? bare : `${bare}；`
    })
    .join('')
