<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRoute } from 'vue-router'
import { postJson, getDataOrThrow } from '../../common/client'
import { longDate } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { phone } from '../client'
import OpenFileButton from '../OpenFileButton.vue'
import LoadingOrError from '../LoadingOrError.vue'
import { useScreenSwitcher } from './consents-and-screens'

const REQUEST_TYPES = {
  correct: ['信息有错，请更正', '请写明哪一项错了，正确的是什么。'],
  erase: ['请删除我的信息', '请写明要删除什么。保存期限没有满的，银行不能删除，会向您说明依据。'],
  credit: ['对征信记录有异议', '请写明哪一条记录或哪一次查询有问题。'],
  explain: ['请解释信息的用法', '请写下您想了解的事。'],
}
const id = String(useRoute().params.loan)
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(phone.GET('/phone/api/loans/{id}/data', { params: { path: { id } } })),
)
const { screen, why, isBusy, go } = useScreenSwitcher<keyof typeof REQUEST_TYPES | 'copy'>()
const typed = reactive<Record<string, string>>({})
const accessesShown = ref(5)

const submitPersonalDataRequest = async () => {
  const what = screen.value
  await postJson(`/phone/api/loans/${id}/consents`, { act: 'ask', what, text: typed[what] })
  typed[what] = ''
  await reload()
}
</script>

<template>
  <LoadingOrError v-if="!data || error" :error="error" @again="reload" />
  <section v-else-if="screen === 'copy'" class="card privacy">
    <h2 tabindex="-1">下载我的信息</h2>
    <p>文件里有您的证件号码等信息，请不要发给陌生人。</p>
    <OpenFileButton class="button" :url="`/phone/api/loans/${id}/data/pdf`" name="我的信息"
      >打开 PDF（阅读、保存）</OpenFileButton
    >
    <OpenFileButton
      class="button quiet"
      :url="`/phone/api/loans/${id}/data/json`"
      name="我的信息.json"
      >下载 JSON（给软件用）</OpenFileButton
    >
    <button type="button" class="button quiet" @click="go('')">回到我的信息</button>
  </section>

  <form v-else-if="screen" class="card privacy" @submit.prevent="go('', submitPersonalDataRequest)">
    <h2 tabindex="-1">{{ REQUEST_TYPES[screen][0] }}</h2>
    <p>{{ REQUEST_TYPES[screen][1] }}</p>
    <label>具体内容（不要写密码）<textarea v-model="typed[screen]" rows="5" required /></label>
    <p>银行会在 {{ screen === 'credit' ? '20 天' : '15 个工作日' }}内答复。</p>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="submit" class="button" :disabled="isBusy">发给银行</button>
    <button type="button" class="button quiet" @click="go('')">取消</button>
  </form>

  <template v-else>
    <section v-for="request in data.requests" :key="request.number" class="card privacy">
      <h2 tabindex="-1">{{ request.name }}：银行{{ request.answer?.word ?? '已收到' }}</h2>
      <p class="small typed">
        {{ longDate(request.on) }}提出（{{ request.number }}）：{{ request.text }}
      </p>
      <template v-if="request.answer">
        <p class="typed">{{ longDate(request.answer.on) }}答复：{{ request.answer.text }}</p>
        <p v-if="request.what === 'erase' && request.answer.outcome !== 'done'">
          合同到期并且还清以后，这里不再为这笔贷款记录您的征信查询和身份核验，也不再批量导出。
        </p>
        <p v-if="request.answer.outcome !== 'done'" class="partial">
          不认可这个答复，可以<RouterLink to="/grievances">向银行投诉</RouterLink
          >，拨打金融消费者投诉热线 <a href="tel:12378">12378</a>（征信问题拨
          <a href="tel:12363">12363</a>），也可以向法院起诉。
        </p>
      </template>
      <p v-else>
        银行最迟在 <b>{{ longDate(request.due) }}</b>答复。
      </p>
    </section>
    <section class="card privacy">
      <h2 tabindex="-1">谁看过这笔贷款</h2>
      <ul v-if="data.looks.length">
        <li v-for="(look, i) in data.looks.slice(0, accessesShown)" :key="i">
          {{ longDate(look.on) }}
          <p class="small">{{ look.unit }}，{{ look.role }}：{{ look.purpose }}</p>
        </li>
      </ul>
      <p v-else>没有查到银行人员打开过的记录。</p>
      <button
        v-if="data.looks.length > accessesShown"
        type="button"
        class="button quiet"
        @click="accessesShown += 20"
      >
        看更早的
      </button>
      <p class="small">同一天的同类查看算一条。名单浏览和法院阅卷不在这里。</p>
    </section>
    <section v-if="data.deliveries?.length" class="card privacy">
      <h2 tabindex="-1">提供给法院的记录</h2>
      <ul>
        <li v-for="(delivery, i) in data.deliveries" :key="i">
          {{ longDate(delivery.on) }}
          <p class="small">{{ delivery.text }}</p>
        </li>
      </ul>
      <p class="small">
        法院能看到合同、当事人、放款、还款计划、还款、通知、利率和贷款状态的记录。其他记录只提供种类和时间，不含内容。
      </p>
    </section>
    <section class="card no-print">
      <button type="button" class="link" @click="go('copy')"><span>下载我的信息</span></button>
      <button
        v-for="([name], what) in REQUEST_TYPES"
        :key="what"
        type="button"
        class="link"
        @click="go(what)"
      >
        <span>{{ name }}</span>
      </button>
    </section>
    <section class="card privacy">
      <h2>银行保存着什么</h2>
      <ul>
        <li v-for="kind in data.kept" :key="kind.name">
          {{ kind.name }}，{{ kind.count }} 条
          <p class="small">依据：{{ kind.ground }}<br />至少保存到 {{ longDate(kind.until) }}</p>
        </li>
      </ul>
      <p class="small">一笔贷款的记录全部到期以后，才能一起销毁。银行内部的工作材料不在这里。</p>
    </section>
  </template>
</template>
