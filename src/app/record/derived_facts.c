#include "app/record/derived_facts.h"

#include <stdio.h>

#include "core/self_signed.h"

enum { FACT_SIZE = 512 };

#define STORAGE "原件与字段经 SM4-GCM 加密，身份信息与业务信息分存两库；"

enum gz_err derive_facts(const struct bank *bank, const struct intake_item *item,
                         struct derived_values *out)
{
    const struct kind *kind = item->kind;
    char               text[FACT_SIZE];
    TRY(derived_values_default(out, item, "source_system", item->source));
    if (policy_is_self_signed(bank->policy)) {
        TRY(derived_values_add(out, kind, "storage", BYTES_LIT(STORAGE "账本中只有指纹")));
        return derived_values_add(out, kind, "witness", BYTES_LIT("登记时由" SELF_SIGNED_LABEL));
    }
    TRY(derived_values_add(out, kind, "storage", BYTES_LIT(STORAGE "链上只有指纹")));
    if (bank->policy == NULL) return GZ_OK;
    (void)snprintf(text, sizeof text, "证据链 %.*s：%zu 家见证机构各存完整副本，各以自己的时钟共签",
                   (int)bank->origin.n, (const char *)bank->origin.p,
                   policy_count_witnesses(bank->policy));
    return derived_values_add(out, kind, "witness", bytes_str(text));
}
