#include "app/procedure/complaint_channels.h"

#include "store/people/bank_identity.h"

static const char *counter_address = "本行营业网点";

void complaint_address_set(const char *address)
{
    if (address[0] != 0) counter_address = address;
}

json_t *complaint_channels_json(void)
{
    const struct bank_identity bank = bank_identity_now();
    const bool                 has_hotline = bank.hotline[0] != 0;
    return json_pack("[{ss ss ss++} {ss ss ss}]", "name", has_hotline ? "银行客服" : "银行网点",
                     "phone", bank.hotline, "says", has_hotline ? "也可以到" : "请到",
                     counter_address, "（工作日 8:30 至 17:00）", "name", "中国支付清算协会",
                     "phone", "010-66001918", "says",
                     "网站 cfp.pcac.org.cn，邮箱 fintechts@pcac.org.cn");
}
