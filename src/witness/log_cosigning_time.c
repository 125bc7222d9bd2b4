#include "witness/log_cosigning_time.h"

#include "core/self_signed.h"
#include "log/policies.h"
#include "witness/log_inside.h"

struct first_cosigning_time_of_log_entry log_find_cosigning_time(struct log_service *s,
                                                                 uint64_t            index)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    struct kept_checkpoint                      kept = {0};
    uint64_t                                    first = 0;
    (void)!checkpoint_store_covering(s->store, index, NULL, &kept);
    struct first_cosigning_time_of_log_entry known = {kept.quorum_time, s->node_url[0] == 0 ||
                                                                            kept.size == index + 1};
    if (known.time == 0 || known.is_known_earliest || http_client_new(&http) != GZ_OK ||
        log_remote_first_time(&s->remote, http, index, &first) != GZ_OK)
        return known;
    return (struct first_cosigning_time_of_log_entry){first < known.time ? first : known.time,
                                                      true};
}

static const struct policy *policy_of_checkpoint(struct log_service *s, uint64_t size)
{
    return s->policies == NULL || size == 0 ? s->policy : policies_at(s->policies, size).policy;
}

bool log_checkpoint_is_self_signed(struct log_service *s, uint64_t size)
{
    return policy_is_self_signed(policy_of_checkpoint(s, size));
}

struct bytes log_self_signer(struct log_service *s)
{
    struct log_status status;
    log_service_status(s, &status);
    const struct policy *policy = policy_of_checkpoint(s, status.published_size);
    return policy_is_self_signed(policy) ? policy_self_signer(policy) : (struct bytes){0};
}

bool log_entry_is_self_signed(struct log_service *s, uint64_t index)
{
    struct kept_checkpoint kept;
    return log_checkpoint_is_self_signed(s, index + 1) &&
           checkpoint_store_covering(s->store, index, NULL, &kept) == GZ_OK &&
           log_checkpoint_is_self_signed(s, kept.size);
}
