#include "litigation/suit_draft_state.h"

#include "base/bytes.h"

static const struct {
    enum suit_draft_state number;
    const char           *name, *label;
} states[] = {
#define SUIT_STATE_ROW(number, constant, name, label) {SUIT_##constant, name, label},
    SUIT_STATES(SUIT_STATE_ROW)
#undef SUIT_STATE_ROW
};

static const struct {
    enum suit_draft_state  from;
    enum suit_draft_action act;
    enum suit_draft_state  to;
} moves[] = {
    {SUIT_DRAFTING, SUIT_DRAFT, SUIT_DRAFTED},   {SUIT_DRAFTING, SUIT_DROP, SUIT_DROPPED},
    {SUIT_DRAFTED, SUIT_DRAFT, SUIT_DRAFTED},    {SUIT_DRAFTED, SUIT_APPROVE, SUIT_APPROVED},
    {SUIT_DRAFTED, SUIT_RETURN, SUIT_RETURNED},  {SUIT_DRAFTED, SUIT_DROP, SUIT_DROPPED},
    {SUIT_APPROVED, SUIT_DRAFT, SUIT_DRAFTED}, /* a new draft needs a new approval */
    {SUIT_APPROVED, SUIT_RETURN, SUIT_RETURNED}, {SUIT_APPROVED, SUIT_DROP, SUIT_DROPPED},
    {SUIT_RETURNED, SUIT_DRAFT, SUIT_DRAFTED},   {SUIT_RETURNED, SUIT_DROP, SUIT_DROPPED},
    {SUIT_ENTERED, SUIT_DROP, SUIT_DROPPED},
};

bool suit_reference_is_imported(const char *reference)
{
    return bytes_starts(bytes_str(reference), BYTES_LIT(IMPORTED_SUIT_FRONT));
}

bool suit_reference_is_entered(const char *reference)
{
    return bytes_starts(bytes_str(reference), BYTES_LIT(ENTERED_SUIT_FRONT)) ||
           suit_reference_is_imported(reference);
}

const char *suit_draft_state_name(enum suit_draft_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].name;
    return "";
}

const char *suit_draft_state_label(enum suit_draft_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].label;
    return "";
}

enum gz_err suit_draft_apply_action(enum suit_draft_state *s, enum suit_draft_action action)
{
    for (size_t i = 0; i < COUNT_OF(moves); i++)
        if (moves[i].from == *s && moves[i].act == action) {
            *s = moves[i].to;
            return GZ_OK;
        }
    return GZ_CONFLICT;
}
