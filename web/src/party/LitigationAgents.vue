<script setup lang="ts">
import { postJson } from '../common/client'
import { longDate } from '../common/format'
import { areDaysAccepted } from '../common/typed-day'
import PhoneDayField from '../phone/PhoneDayField.vue'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import type { Schemas } from './client'
import DownloadButton from './DownloadButton.vue'
import { useDraftFields } from './form-draft'
import { loadedSuit, currentDefendantApiUrl, served, suit, who } from './suit'
import UnprintableCharacterWarning from './UnprintableCharacterWarning.vue'

const POWERS = [
  { key: 'general', says: '一般授权', note: '可以答复、交证据、开庭' },
  { key: 'special', says: '特别授权', note: '还可以承认银行的请求、和解、撤回材料、上诉' },
]
const STATES = {
  asked: '正在等法院审核',
  live: '法院已同意，代理人可以用自己的身份进入本案',
  expired: '委托已经到期',
}
const { typed, clear } = useDraftFields('agent', () => ({
  name: '',
  number: '',
  relation: '',
  until: '',
  powers: '',
}))
const postAgentChange = async (body: object) => {
  loadedSuit.value = (await postJson(currentDefendantApiUrl('agents'), body)) as Schemas['Suit']
}
const appointAgent = async () => {
  if (!areDaysAccepted()) return
  await postAgentChange({ act: 'appoint', ...typed.value })
  clear()
  scrollTo(0, 0)
}
</script>

<template>
  <section v-for="agent in served.agents" :key="agent.id" class="card">
    <h2>{{ agent.name }}（{{ agent.relation }}）</h2>
    <div class="body">
      <p role="status">{{ STATES[agent.state] }}。</p>
      <p class="small">
        {{ POWERS.find(({ key }) => key === agent.powers)?.says }}，到
        {{ longDate(agent.until) }}为止。
      </p>
      <p v-if="agent.state === 'asked'">
        请在授权委托书上签名（单位盖章），让代理人连同律师证或亲属关系证明交给法院。
      </p>
      <DownloadButton
        :url="`${currentDefendantApiUrl('forms/authority')}&agent=${agent.id}`"
        name="授权委托书"
        >下载授权委托书</DownloadButton
      >
      <ActionButton :does="() => postAgentChange({ act: 'revoke', agent: agent.id })" quiet
        >解除委托</ActionButton
      >
    </div>
  </section>
  <section class="card">
    <h2 class="title">请律师或家人替{{ who }}办</h2>
    <div class="body">
      <p>法院同意以后，这个人（诉讼代理人）能看到本案的材料，交的材料算{{ who }}交的。</p>
      <label class="field"
        ><span>代理人的姓名</span><input v-model="typed.name" autocomplete="off"
      /></label>
      <UnprintableCharacterWarning :text="typed.name" />
      <label class="field"
        ><span>代理人的身份证号码</span><input v-model="typed.number" autocomplete="off"
      /></label>
      <label class="field"
        ><span>和{{ who }}的关系</span
        ><input v-model="typed.relation" placeholder="例如 律师、配偶"
      /></label>
      <UnprintableCharacterWarning :text="typed.relation" />
      <PhoneDayField v-model="typed.until" label="委托到哪天" :earliest="suit.today" />
      <ChoiceGroup v-model="typed.powers" label="代理权限" :choices="POWERS" />
      <ActionButton :does="appointAgent">请法院审核</ActionButton>
      <p class="small">送出以后，可以在这一页下载填好的授权委托书。</p>
    </div>
  </section>
</template>
