#include "litigation/case_registration_correction.h"

#include "base/bytes.h"
#include "base/err.h"

const char *registration_correction_label(const char *docket_code, const char *docket_result)
{
    static const struct {
        const char *docket_result, *label;
    } corrections[] = {{CORRECTION_DATA, "登记更正（资料）"},
                       {CORRECTION_TRANSFER, "登记更正（移送）"},
                       {CORRECTION_REFERRED, "登记更正（请法官审查是否应当受理）"},
                       {CORRECTION_UPHELD, "法官审查后继续审理"}};
    if (docket_code == NULL) return NULL;
    if (bytes_eq(bytes_str(docket_code), BYTES_LIT(DISMISSED_CODE))) return DISMISSED_WORDS;
    if (!bytes_eq(bytes_str(docket_code), BYTES_LIT(CORRECTION_CODE))) return NULL;
    for (size_t i = 0; docket_result != NULL && i < COUNT_OF(corrections); i++)
        if (bytes_eq(bytes_str(docket_result), bytes_str(corrections[i].docket_result)))
            return corrections[i].label;
    return "登记更正";
}
