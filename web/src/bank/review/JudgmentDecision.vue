<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import PaperPages from '../../common/paper-form/PaperPages.vue'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import StageDetails from '../case/StageDetails.vue'
import { sendAction } from '../ui/send-action'

/**
 * One entered judgment beside its paper. The action names the entry that is shown, so the server
 * refuses it if the judgment was corrected meanwhile.
 */
const props = defineProps<{ suit: string; who: string }>()
const emit = defineEmits<{ confirmed: []; skip: [] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/judged', { params: { path: { id: props.suit } } })),
)
const review = computed(() => data.value?.review)
const judgment = computed(() => data.value?.stages.find(({ key }) => key === 'judgment'))
const rulings = computed(() => judgment.value?.items ?? [])
/** The doubts stand above the values, and nothing is corrected here. */
const stage = computed(() => {
  const own = judgment.value
  const says = own?.says.filter((words) => !review.value?.says.includes(words)) ?? []
  const days = review.value?.days
  const term = days === undefined ? [] : [{ name: '履行期限', says: `生效后 ${days} 日内` }]
  return own && { ...own, says, facts: [...term, ...own.facts], items: [], acts: [] }
})
const verify = computed(() => review.value?.acts.find(({ key }) => key === 'verify'))
const obstacle = computed(() => {
  if (!review.value) return '本件已无需复核'
  return verify.value ? verify.value.not : '判项由复核人确认'
})
const isPaperShown = ref(false)
const isReady = computed(() => !obstacle.value && (isPaperShown.value || !stage.value?.paper))

const [isSending, refusal] = [ref(false), ref('')]
const confirm = async () => {
  if (!isReady.value || isSending.value) return
  isSending.value = true
  try {
    await sendAction(`/api/suits/${props.suit}/days`, verify.value!)
    emit('confirmed')
  } catch (refused) {
    refusal.value = `未确认。${(refused as Error).message}`
    await reload()
  }
  isSending.value = false
}
useKeyboardShortcuts({ a: () => void confirm(), j: () => emit('skip') })
</script>

<template>
  <section class="panel judgment" aria-label="待复核的判项">
    <div class="entered">
      <h2>
        <a :href="`/suits/${suit}?view=course`" target="_blank" rel="noopener"
          >{{ who }}<span class="sr">（新窗口）</span></a
        >
        <span class="note">{{ stage?.name }} {{ stage?.on }}</span>
      </h2>
      <div class="values" tabindex="0" role="group" aria-label="登记的判项">
        <EmptyState v-if="error" kind="error" title="判项加载失败" :says="error">
          <el-button size="small" @click="reload">重试</el-button>
        </EmptyState>
        <EmptyState v-else-if="!data" kind="loading" />
        <p v-if="review" class="doubt">{{ review.says }}</p>
        <StageDetails v-if="stage" :stage="stage" :is-guest="false" :is-marked="false" />
        <p v-for="ruling in rulings" :key="ruling.key" class="soon">
          另有 {{ ruling.on }} 的补正裁定，请在案件页查看。
        </p>
      </div>
      <div class="foot">
        <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
        <el-button type="primary" :disabled="!isReady" :loading="isSending" @click="confirm"
          >确认登记无误</el-button
        >
        <el-button @click="emit('skip')">跳过</el-button>
        <span v-if="data" class="note">{{ obstacle ?? '登记有误的，请在案件页更正判项' }}</span>
      </div>
    </div>
    <PaperPages
      v-if="stage?.paper"
      :key="stage.paper"
      :url="stage.paper"
      shows-single-page-from-top
      @shown="isPaperShown = true"
    />
    <EmptyState
      v-else-if="data"
      kind="partial"
      title="未上传文书"
      says="请对照纸质文书核对，或请经办人上传后再确认。"
    />
  </section>
</template>

<style scoped>
.judgment {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.entered {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr) auto;
  font-size: var(--t-table);
}
h2,
.foot {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
  padding: 10px 16px;
}
h2 .note {
  font-weight: 400;
}
.values {
  padding: 0 16px 12px;
  overflow-y: auto;
}
.doubt {
  margin-bottom: var(--s2);
  padding: 6px 10px;
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
  overflow-wrap: anywhere;
}
.foot {
  border-top: 1px solid var(--line);
}
.foot > p {
  width: 100%;
}
.foot .el-button {
  margin: 0;
}
@media (min-width: 1001px) {
  .judgment {
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    grid-template-rows: max(420px, calc(100vh - 196px));
  }
  .entered {
    border-right: 1px solid var(--line);
  }
}
</style>
