<script setup lang="ts">
import { computed, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { reassignmentCount } from './reassignments'

/** Chooses the officer whose suits a list shows. The value is an account ID, or 0 for all. */
const officer = defineModel<number>({ required: true })
const { data, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/officers')))
watch(reassignmentCount, reload)

/**
 * The officers to choose from. Officers whose suits must be reassigned come first, and officers of
 * the same name are told apart by login name.
 */
const choices = computed(() => {
  const all = data.value?.officers ?? []
  const offered = [...all]
    .sort((a, b) => +!a.stranded - +!b.stranded || a.person.localeCompare(b.person, 'zh'))
    .map(({ id, person, user, stranded }) => {
      const hasNamesake = all.some((other) => other.person === person && other.id !== id)
      const notes = [hasNamesake && user, stranded && `${stranded} 件待移交`].filter(Boolean)
      return { id, label: notes.length ? `${person}（${notes.join('，')}）` : person }
    })
  const isEmptied = officer.value && !all.some(({ id }) => id === officer.value)
  return isEmptied ? [...offered, { id: officer.value, label: '所选经办人' }] : offered
})
</script>

<template>
  <el-select
    v-if="choices.length"
    v-model="officer"
    class="officer no-print"
    clearable
    filterable
    placeholder="全部经办人"
    aria-label="经办人"
    :empty-values="[0]"
    :value-on-clear="0"
  >
    <el-option v-for="one in choices" :key="one.id" :value="one.id" :label="one.label" />
  </el-select>
</template>

<style scoped>
.officer {
  width: 130px;
}
</style>
