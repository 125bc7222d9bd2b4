<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../common/client'
import { formatDateWithYearIfFar } from '../common/format'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { phone } from './client'
import OpenFileButton from './OpenFileButton.vue'
import CustomerActionForms from './CustomerActionForms.vue'
import LoadingOrError from './LoadingOrError.vue'

/**
 * This page lists the customer's complaints, compensation claims, or the notice that the service is
 * ending, depending on `list`. Other ways to complain follow below. The server supplies the texts
 * and the forms.
 */
const props = defineProps<{ list: 'grievances' | 'compensations' | 'exit' }>()
const path = `/phone/api/${props.list}` as const
const { data, error, reload } = useLoad(() => getDataOrThrow(phone.GET(path)))
const items = computed(() => data.value?.groups.flatMap((group) => group.items) ?? [])
const formatDate = (iso: string) =>
  formatDateWithYearIfFar(session.value?.today ?? iso, iso.slice(0, 10))
</script>

<template>
  <LoadingOrError v-if="!data || error" :error="error" @again="reload" />
  <template v-else>
    <section v-for="(warning, i) in data.warnings" :key="i" class="card case">
      <h2>{{ formatDate(warning.at) }}的安全提示</h2>
      <p>{{ warning.says }}</p>
      <RouterLink class="button quiet" to="/compensations">有损失，申请补偿</RouterLink>
    </section>
    <section v-if="data.begin.length" class="card case">
      <CustomerActionForms
        :acts="data.begin"
        :url="path"
        :is-open="!items.length"
        :prefix="items.length ? '另有一件事，' : ''"
        @done="reload"
      />
    </section>
    <p v-else-if="!items.length && !data.warnings?.length" class="card case">没有通知。</p>
    <section v-for="item in items" :key="item.key" class="card case" :aria-label="item.number">
      <template v-if="list !== 'exit'">
        <h2>{{ item.state }}</h2>
        <p v-if="item.due">
          <b>{{ formatDate(item.due) }}以前</b>{{ item.next }}
        </p>
        <p class="small">
          编号 {{ item.number }}，由{{ item.who ?? '银行的消费者权益保护人员' }}办理
        </p>
      </template>
      <p v-for="fact in item.facts" :key="fact.name" :class="{ aside: list === 'grievances' }">
        {{ fact.name }}：{{ fact.says }}
      </p>
      <p v-for="(step, i) in item.story" :key="i" class="step">
        <span class="small">{{ formatDate(step.at) }} {{ step.what }}</span
        >{{ step.says }}
      </p>
      <CustomerActionForms :acts="item.acts" :url="`${path}/${item.key}/events`" @done="reload" />
    </section>
    <section v-if="list === 'exit' && items.length" class="card">
      <OpenFileButton class="link" url="/phone/api/exit/package" name="我的证据包.html">
        <span
          >下载我的证据包<i class="small"
            >用浏览器打开，没有网络也能核验。也可以带身份证到支行领取</i
          ></span
        >
      </OpenFileButton>
    </section>
    <section class="card">
      <h2>其他投诉渠道</h2>
      <a
        v-for="one in data.channels"
        :key="one.name"
        class="link"
        :href="one.phone ? `tel:${one.phone}` : undefined"
        ><span
          >{{ one.name }} <span class="phone">{{ one.phone }}</span><i class="small">{{
            one.says
          }}</i></span
        ></a
      >
    </section>
  </template>
</template>

<style scoped>
.card {
  word-break: break-word;
}
.case {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
  padding: 16px;
  white-space: pre-line;
}
.case h2 {
  padding: 0;
  font-size: var(--title);
}
.phone {
  display: inline-block;
}
.link i {
  display: block;
  font-style: normal;
}
/* Moves a complaint's general information below the bank's reply. */
.aside {
  order: 1;
}
.step {
  display: grid;
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>
