#include "app/litigation/suit/ledger_securities.h"

#include "base/heap_cleanup.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

const char *const security_term_members[SECURITY_TERMS] = {"signed_on", "registered", "max",
                                                           "fixed_on"};

static const char *copy_member(const json_t *item, const char *name, struct memory_pool *pool)
{
    return pool_copy_string(pool, json_member_bytes(item, name));
}

struct ledger_securities ledger_securities_read(const struct loan_facts *f,
                                                struct memory_pool      *pool)
{
    struct ledger_securities list = {0};
    struct bytes             text = {0};
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, LEDGER_KIND) &&
            loan_field_value(f, r, LEDGER_SECURITIES).n > 0)
            text = loan_field_value(f, r, LEDGER_SECURITIES);
    DEFER(json_unref) json_t *stored = text.n == 0 ? NULL : json_parse(text);
    JSON_EACH(item, stored) {
        const bool is_pledge =
            strcmp(copy_member(item, "kind", pool), security_wording_kinds[SECURED_BY_PLEDGE]) == 0;
        struct ledger_security s = {is_pledge ? SECURED_BY_PLEDGE : SECURED_BY_MORTGAGE,
                                    .object = copy_member(item, "object", pool)};
        for (size_t term = 0; term < SECURITY_TERMS; term++)
            s.terms[term] = copy_member(item, security_term_members[term], pool);
        JSON_EACH(owner, json_object_get(item, "owners")) {
            const char *key = pool_copy_string(pool, json_string_bytes(owner));
            POOL_APPEND(pool, s.owners, &key);
        }
        POOL_APPEND(pool, list, &s);
    }
    return list;
}

const char *ledger_securities_encode(struct ledger_securities list, struct memory_pool *pool)
{
    DEFER(json_unref) json_t *all = json_array();
    POOL_EACH(s, list) {
        json_t *owners = json_array();
        POOL_EACH(key, s->owners)
            pool->has_failed |= json_append(owners, json_string(*key)) != GZ_OK;
        json_t *item = json_pack("{s:s, s:s, s:o}", "kind", security_wording_kinds[s->kind],
                                 "object", s->object, "owners", owners);
        for (size_t term = 0; term < SECURITY_TERMS; term++)
            json_member_set(item, security_term_members[term], bytes_str(s->terms[term]));
        pool->has_failed |= json_append(all, item) != GZ_OK;
    }
    DEFER(free_secret_text) char *text = json_dumps(all, JSON_COMPACT);
    pool->has_failed |= text == NULL;
    return text == NULL ? "" : pool_copy_string(pool, bytes_str(text));
}
