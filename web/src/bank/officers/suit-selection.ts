import { computed, ref, shallowRef, type Ref } from 'vue'

/**
 * Counts how often suits were reassigned in this browser tab. The officer filter watches the count
 * and reloads its list of officers.
 */
export const reassignmentCount = ref(0)

/**
 * Tracks which suits the user has selected for reassignment to another officer. `listedReferences`
 * identifies the suits that the list currently shows.
 */
export const useSuitSelection = (listedReferences: Ref<string[]>) => {
  const chosen = shallowRef(new Set<string>())
  const seen = computed(() => listedReferences.value.filter((one) => chosen.value.has(one)).length)
  const hasAll = computed(() => seen.value > 0 && seen.value === listedReferences.value.length)
  const set = (references: string[], isChosen: boolean) => {
    const next = new Set(chosen.value)
    for (const one of references)
      if (isChosen) next.add(one)
      else next.delete(one)
    chosen.value = next
  }
  return {
    chosen,
    hasAll,
    hidden: computed(() => chosen.value.size - seen.value),
    toggle: (reference: string) => set([reference], !chosen.value.has(reference)),
    toggleAll: () => set(listedReferences.value, !hasAll.value),
    clear: () => (chosen.value = new Set()),
  }
}
