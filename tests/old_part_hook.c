/* Lets a test store an operative part as older releases did, which called it compared whatever the
 * paper ordered. The judge asks for this by typing "old release" under 其他判项. */
#include "app/operative_part_json.h"

json_t *real_part_to_json(const struct operative_part *p) __asm__("__real_operative_part_to_json");
json_t *old_part_to_json(const struct operative_part *p) __asm__("__wrap_operative_part_to_json");

json_t *old_part_to_json(const struct operative_part *p)
{
    if (strcmp(p->other, "old release") != 0) return real_part_to_json(p);
    struct operative_part old = *p;
    old.is_compared = true;
    old.is_text_compared = false;
    old.other = old.reason = old.further_orders = "";
    old.differences.n = 0;
    old.outcome.mark = MARK_UNSTATED;
    return real_part_to_json(&old);
}
