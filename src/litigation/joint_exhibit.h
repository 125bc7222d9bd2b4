/* One exhibit may be a guarantee that several defendants have signed. Pure. */
#pragma once
#include "litigation/namesake_party_labels.h"
#include "litigation/security_wording.h"
#include "litigation/suit_data_model.h"

/* Whether the exhibit is a guarantee that names a signer with this name or label. */
static inline bool joint_exhibit_has_signer(const struct suit_exhibit *e, struct bytes name)
{
    if (!bytes_eq(e->kind, BYTES_LIT("guarantee"))) return false;
    for (struct bytes rest = e->about, one; security_wording_take_owner(&rest, &one);)
        if (bytes_eq(one, name) || bytes_eq(party_label_strip_namesake_suffix(one), name))
            return true;
    return false;
}
