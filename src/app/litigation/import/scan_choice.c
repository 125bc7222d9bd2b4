#include "app/litigation/import/scan_choice.h"

#include <string.h>

#include "app/litigation/import/import_bundle.h"
#include "app/loan/loan_paper.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"

enum { CHOICES_MAX = 2 * IMPORT_SCANS_MAX };
#define UNREADABLE "扫描件的选择无法读取：请刷新页面后重新选择"

static bool take_choice_text(const json_t *choice, const char *member, struct memory_pool *pool,
                             const char **out)
{
    const json_t *text = json_object_get(choice, member);
    *out = "";
    if (text == NULL) return json_is_object(choice);
    if (!json_is_string(text) || json_string_length(text) > IMPORT_NAME_MAX) return false;
    *out = pool_copy_string(pool, json_string_bytes(text));
    return true;
}

static bool is_offered(const struct scan_choice *c)
{
    if (bytes_ends(bytes_str(c->name), BYTES_LIT("/")) && strcmp(c->paper, SCAN_AS_NAMED) == 0)
        return true;
    return c->paper[0] == 0 || strcmp(c->paper, SCAN_LEFT_OUT) == 0 ||
           loan_paper_of_label(bytes_str(c->paper)) != LOAN_PAPERS;
}

enum gz_err scan_choice_decode_all(const json_t *choices, struct memory_pool *pool,
                                   struct scan_choices *out, struct buf *why)
{
    const json_t *list = json_object_get(choices, "scans");
    if (list != NULL && (!json_is_array(list) || json_array_size(list) > CHOICES_MAX))
        return refuse(why, GZ_MALFORMED, UNREADABLE);
    JSON_EACH(one, list) {
        struct scan_choice c;
        if (!take_choice_text(one, "name", pool, &c.name) ||
            !take_choice_text(one, "paper", pool, &c.paper) ||
            !take_choice_text(one, "party", pool, &c.party) ||
            !take_choice_text(one, "contract_no", pool, &c.contract_no))
            return refuse(why, GZ_MALFORMED, UNREADABLE);
        if (!is_offered(&c)) return refuse(why, GZ_MALFORMED, UNREADABLE);
        POOL_APPEND(pool, *out, &c);
    }
    return pool_check_for_failed_allocation(pool);
}

json_t *scan_choice_encode_all(struct scan_choices choices)
{
    json_t *list = json_array();
    POOL_EACH(c, choices)
        json_array_append_new(list, JSON_OBJECT_OF(PUT("name", c->name), PUT("paper", c->paper),
                                                   PUT("party", c->party),
                                                   PUT("contract_no", c->contract_no)));
    return list;
}

struct scan_choice scan_choice_find(struct scan_choices choices, const char *path,
                                    const char *common_name)
{
    struct scan_choice own = {path, "", "", ""}, shared = own;
    POOL_EACH(c, choices) {
        if (strcmp(c->name, path) == 0) own = *c;
        else if (strcmp(c->name, common_name) == 0) shared = *c;
    }
    if (own.paper[0] != 0) return own;
    return (struct scan_choice){path, shared.paper, own.party[0] != 0 ? own.party : shared.party,
                                own.contract_no};
}

bool scan_choice_accepts_folder(struct scan_choices choices, const char *folder)
{
    return strcmp(scan_choice_find(choices, folder, "").paper, SCAN_AS_NAMED) == 0;
}
