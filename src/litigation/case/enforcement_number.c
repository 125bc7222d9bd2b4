#include "litigation/case/enforcement_number.h"

#include "litigation/step_number.h"

struct bytes enforcement_number_of_entry(const struct docket_entry *e)
{
    if (!docket_entry_starts_enforcement(e)) return (struct bytes){0};
    const struct bytes number = case_number_find(bytes_str(e->text));
    return step_number_fits(EVENT_ENFORCEMENT_NUMBERED, number) ? number : (struct bytes){0};
}

bool enforcement_number_follows_start(const struct docket *d, const struct docket_entry *e)
{
    if (!docket_entry_starts_enforcement(e)) return false;
    bool is_running = false;
    for (const struct docket_entry *before = d->entries; before < e; before++)
        is_running = docket_entry_starts_enforcement(before) ||
                     (is_running && before->code != DOCKET_ENFORCEMENT_ENDED);
    return is_running;
}
