#include "app/procedure/complaint_channels.h"

static const char *counter_address = "本行营业网点";

void complaint_address_set(const char *address)
{
    if (address[0] != 0) counter_address = address;
}

json_t *complaint_channels_json(void)
{
    return json_pack("[{ss ss ss++} {ss ss ss}]", "name", "银行客服", "phone", "95533", "says",
                     "也可以到", counter_address, "（工作日 8:30 至 17:00）", "name",
                     "中国支付清算协会", "phone", "010-66001918", "says",
                     "网站 cfp.pcac.org.cn，邮箱 fintechts@pcac.org.cn");
}
