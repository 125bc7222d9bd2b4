#include "process/outside_list.h"

#include <string.h>

/* Writes the configured external witnesses (servers that cosign the evidence log) in the format of
 * a trust policy file, so that the policy parser can validate them. */
static enum gz_err format_external_witnesses_as_policy_text(const struct config *config,
                                                            const struct key *log, size_t n,
                                                            struct buf *text)
{
    const char *first = config_text_at(config, "outside_witnesses", 0);
    TRY(buf_add_str(text, "log "));
    TRY(key_encode(log, text));
    for (size_t i = 0; i < n; i++)
        TRY(buf_addf(text, "\nwitness %s", config_text_at(config, "outside_witnesses", i)));
    return buf_addf(text, "\nquorum %.*s\n", (int)strcspn(first, " \t"), first);
}

/* Whether an external witness has a valid URL and name. The name goes unescaped into signed notes
 * and web pages, so only plain characters are allowed. */
static bool is_valid_external_witness(const struct policy *p, size_t witness_index)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-/_";
    const struct bytes http = BYTES_LIT("http://");
    struct bytes       url;
    const struct key  *k = policy_witness(p, witness_index, &url);
    return bytes_starts(url, http) && url.n > http.n && url.p[url.n - 1] != '/' &&
           k->name[strspn(k->name, plain)] == 0;
}

enum gz_err outside_list_read(const struct config *config, const struct key *log,
                              struct outside_list *out, const char **why)
{
    const size_t n = config_count(config, "outside_witnesses");
    if (n == 0) return GZ_OK;
    TRY(format_external_witnesses_as_policy_text(config, log, n, &out->text));
    const size_t room = policy_arena_size(out->text.n);
    TRY(buf_reserve(&out->memory, room));
    struct arena arena = {out->memory.p, 0, room};
    TRY(policy_decode(buf_bytes(&out->text), &arena, &out->policy, why));
    for (size_t i = 0; i < policy_count_witnesses(out->policy); i++)
        if (!is_valid_external_witness(out->policy, i)) return GZ_MALFORMED;
    return GZ_OK;
}

void outside_list_fini(struct outside_list *l)
{
    buf_fini(&l->memory);
    buf_fini(&l->text);
}
