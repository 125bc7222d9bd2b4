#include "api/evidence/destroy_route.h"

#include "api/permit_route.h"
#include "app/evidence/destroy_matter.h"
#include "app/litigation/lists/open_case.h"
#include "app/operation/journal.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"

enum gz_err destroy_route(const struct destroy_site *s, struct bytes body, struct http_reply *reply,
                          struct buf *why)
{
    DEFER(json_unref) json_t *request = json_loadb((const char *)body.p, body.n, 0, NULL);
    const json_t             *order = json_object_get(request, "order");
    if (!json_is_string(order)) return GZ_MALFORMED;
    const struct bytes text = {(const uint8_t *)json_string_value(order),
                               json_string_length(order)};
    const char        *keys_to = json_string_value(json_object_get(request, "keys_to"));
    struct keepers     keepers;
    struct bank        bank = *s->bank;
    TRY(destroy_choose_keepers(bank.keepers, keys_to == NULL ? "" : keys_to, &keepers, why));
    bank.keepers = &keepers;
    DB_SESSION(db, bank.pool);
    TRY(permit_check_order(db, text, why));
    /* Other writes may go on without the journal's disk, but the escrow file lies on it. */
    if (journal_try(db, why) != GZ_OK)
        return refuse(why, GZ_BUSY, "备份流水无法写入，不能更换主密钥，未销毁：请排除后重试\n");
    TRY(destroy_matter(&bank, db, s->operators, s->operators_n, text, clock_now(),
                       open_case_find_in_loan, why));
    reply->status = 200;
    reply->content_type = "application/json";
    return buf_add_str(&reply->body, "{}");
}
