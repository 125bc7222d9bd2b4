interface TimelineEvent {
  at: string
  on?: string
  what: string
  by?: string
}

type TimelineRow<T> = T & { on: string; count: number }

/**
 * Sorts events by the day on which they happened, newest first. Adjacent identical events, such as
 * serving a document on several parties, are merged into one row with a count.
 */
export const buildTimeline = <T extends TimelineEvent>(events: T[]): TimelineRow<T>[] => {
  const rows = events.map((event) => ({
    ...event,
    on: event.on ?? event.at.slice(0, 10),
    count: 1,
  }))
  const keyOf = (row: TimelineRow<T>) => row.on + row.at
  rows.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : keyOf(a) > keyOf(b) ? 1 : 0))
  const merged: TimelineRow<T>[] = []
  for (const row of rows.reverse()) {
    const last = merged[merged.length - 1]
    if (last?.on === row.on && last.what === row.what && last.by === row.by) last.count++
    else merged.push(row)
  }
  return merged
}
