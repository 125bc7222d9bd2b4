<script setup lang="ts">
import { useRouter } from 'vue-router'
import ActionButton from './ActionButton.vue'
import { useDraftFields } from './form-draft'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import LinkRow from './LinkRow.vue'
import { submittedDocumentsOfKind, served, submitDocument, who } from './suit'
import UnprintableCharacterWarning from './UnprintableCharacterWarning.vue'

/**
 * The defendant confirms or corrects the address for service that the bank filed (送达地址确认书).
 */
const router = useRouter()
const filed = served.value.contact
const earlier = submittedDocumentsOfKind('address')
const { typed, clear } = useDraftFields('address', () => {
  const { address = '', phone = '', employer = '' } = earlier[earlier.length - 1]?.content ?? filed
  return { address, phone, employer, receiver: earlier[earlier.length - 1]?.content.receiver ?? '' }
})
const submitServiceAddress = async () => {
  const path = await submitDocument({ act: 'address', ...typed.value })
  clear()
  await router.push(path)
}
</script>

<template>
  <section class="card">
    <h2 class="title">法院的文件寄到哪里，{{ who }}能收到？</h2>
    <div class="body">
      <p class="quote">
        <small>银行说</small>地址：{{ filed.address || '没有写' }}<br />电话：{{
          filed.phone || '没有写'
        }}<template v-if="filed.employer"><br />工作单位：{{ filed.employer }}</template>
      </p>
      <p>请核对下面的内容，不对的直接改。</p>
      <label class="field"
        ><span>收文件的地址（送达地址）</span
        ><textarea v-model="typed.address" rows="2" @keydown.enter.prevent />
      </label>
      <label class="field"
        ><span>电话</span><input v-model.trim="typed.phone" type="tel" autocomplete="off"
      /></label>
      <label class="field"
        ><span>收件人（请别人代收才填）</span><input v-model="typed.receiver" autocomplete="off"
      /></label>
      <label class="field"
        ><span>工作单位（可以不写）</span><input v-model="typed.employer" autocomplete="off"
      /></label>
      <UnprintableCharacterWarning :text="Object.values(typed).join()" />
      <p class="partial">
        传票、判决书都会寄到这个地址。地址写错了，或者搬家没有告诉法院，没有收到也算收到。
      </p>
      <ActionButton :does="submitServiceAddress">签名，送到法院</ActionButton>
    </div>
    <LinkRow class="line" title="想在网上收文件" to="/online">选择网上办，还是到法院</LinkRow>
  </section>
  <p class="safe">送出的是《送达地址确认书》。它只给法院看，不转给银行和其他被告。</p>
  <SubmittedDocumentList title="已经确认的，以最新的为准" :papers="earlier" />
</template>
