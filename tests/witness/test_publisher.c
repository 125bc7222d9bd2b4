/* The publisher repeats a checkpoint that it could not sign, although no further record comes. */
#include "network.h"

enum { COUNT = 3, REFUSALS = 2 };

static struct net net;
static atomic_int refusals_left;

enum gz_err sign_really(struct signer *s, struct bytes text,
                        struct buf *line) __asm__("__real_signer_sign_note");
enum gz_err sign_or_refuse(struct signer *s, struct bytes text,
                           struct buf *line) __asm__("__wrap_signer_sign_note");

enum gz_err sign_or_refuse(struct signer *s, struct bytes text, struct buf *line)
{
    return atomic_fetch_sub(&refusals_left, 1) > 0 ? GZ_MEMORY : sign_really(s, text, line);
}

static void a_checkpoint_that_was_not_signed_is_published_later(void **)
{
    DEFER(buf_fini) struct buf wire = {0};
    net_init(&net, 0);
    net_open_all(&net);
    net_submission(net.bank, 1, COUNT, 0, &wire);
    atomic_store(&refusals_left, REFUSALS);
    assert_int_equal(net_post(&net, &net.log_at, "/submission", buf_bytes(&wire)), 200);
    net_until_published(&net, COUNT);
    assert_true(net_has_logged(&net, "cannot sign size=3"));
    net_fini(&net);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_checkpoint_that_was_not_signed_is_published_later),
    };
    RUN_TESTS(tests);
}
