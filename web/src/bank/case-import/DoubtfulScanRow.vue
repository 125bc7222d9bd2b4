<script setup lang="ts">
import { computed, ref } from 'vue'
import { pageImageUrl } from '../../common/file-view-urls'
import { IMPORTS, type DoubtfulScan, type ScanChoice } from './types'

/** One scan, or all of one name, with the first page and what a person takes it for. */
const props = defineProps<{
  name: string
  scans: DoubtfulScan[]
  choices: Map<string, ScanChoice>
  draft: string
  isFixed: boolean
}>()
const emit = defineEmits<{ choose: [choice: ScanChoice] }>()
/** Each paper has the roles of those who can hold it. */
const PAPERS: Record<string, string[]> = {
  借款合同: [],
  借据: [],
  还款明细: [],
  身份证件: ['借款人', '法定代表人', '共同借款人', '保证人', '抵押人', '出质人'],
  保证合同: ['保证人'],
  抵押或质押材料: ['抵押人', '出质人'],
  其他材料: [],
  不导入: [],
}
const PICTURE_TRIES = 8
const RETRY_MS = 700

const first = computed(() => props.scans.find(({ cause }) => !cause) ?? props.scans[0]!)
const isSingle = computed(() => props.scans.length === 1)
const own = computed(() => props.choices.get(props.name))
const choice = computed(() =>
  own.value?.paper ? own.value : { ...props.choices.get(first.value.common_name), ...own.value },
)
const roles = computed(() => PAPERS[choice.value.paper ?? ''] ?? [])
/** Several persons may have signed one contract, but a card is one person's. */
const partyLabel = (party: string) =>
  roles.value.includes(party) && choice.value.paper !== '身份证件' ? `全部${party}` : party
const unchosen = computed(() => (first.value.cause || choice.value.paper ? '未指定' : '按文件名'))
const names = computed(() => (isSingle.value ? [...new Set(first.value.parties)] : []))
const causes = computed(() => [...new Set(props.scans.flatMap(({ cause }) => cause ?? []))])
const set = (member: 'paper' | 'party' | 'contract_no', event: Event) => {
  const { value } = event.target as HTMLInputElement
  const party = member === 'paper' ? '' : own.value?.party
  emit('choose', { ...own.value, name: props.name, party, [member]: value })
}

/** The server draws two pages at a time for one person, and refuses the others. */
const tries = ref(0)
const hasPicture = computed(
  () => tries.value < PICTURE_TRIES && !(props.isFixed && first.value.cause),
)
const picture = computed(() =>
  pageImageUrl(`${IMPORTS}/scan?draft=${props.draft}&index=${first.value.index}`, 1),
)
const retry = () => setTimeout(() => tries.value++, RETRY_MS * (1 + tries.value))
</script>

<template>
  <div class="scan">
    <a v-if="hasPicture" :href="picture" target="_blank" rel="noopener">
      <img :key="tries" :src="picture" :alt="`${first.name}的首页`" loading="lazy" @error="retry" />
    </a>
    <div class="about">
      <p>
        <span translate="no">{{ name }}</span> <slot />
      </p>
      <p v-for="cause in causes" :key="cause" class="soft">{{ cause }}</p>
      <p v-if="isFixed">
        {{
          [choice.contract_no, partyLabel(choice.party ?? ''), choice.paper || unchosen].join(' ')
        }}
      </p>
      <p v-else class="choice">
        <select
          :value="choice.paper ?? ''"
          :aria-label="`“${name}”用作`"
          @change="set('paper', $event)"
        >
          <option value="">{{ unchosen }}</option>
          <option v-for="(_, paper) in PAPERS" :key="paper">{{ paper }}</option>
        </select>
        <select
          v-if="roles.length"
          :value="choice.party ?? ''"
          :aria-label="`“${name}”属于`"
          @change="set('party', $event)"
        >
          <option value="">选择当事人</option>
          <option v-for="party in [...names, ...roles]" :key="party" :value="party">
            {{ partyLabel(party) }}
          </option>
        </select>
        <input
          v-if="isSingle && first.lacks_loan"
          type="text"
          placeholder="合同编号"
          :value="choice.contract_no"
          :aria-label="`“${name}”的合同编号`"
          @input="set('contract_no', $event)"
        />
      </p>
      <p v-if="choice.paper === '其他材料'" class="note">
        以文件名列入证据清单。其中的催收、展期等事实须另行登记，才影响期限和欠款。
      </p>
    </div>
  </div>
</template>

<style scoped>
.scan {
  display: flex;
  gap: 12px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
img {
  display: block;
  width: 96px;
  height: 128px;
  border: 1px solid var(--line);
  object-fit: contain;
}
.about {
  display: grid;
  align-content: start;
  gap: 6px;
  min-width: 0;
}
.choice {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
</style>
