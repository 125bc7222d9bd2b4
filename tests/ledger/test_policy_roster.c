/* The next policy is the policy in force plus one change. */
#include "chain_fixture.h"
#include "core/policy.h"
#include "ledger/policy_roster.h"

static struct key new_key(enum key_purpose purpose, const char *name)
{
    struct fixture_key k;
    fixture_key_make(&k, purpose, name);
    EVP_PKEY_free(k.pkey);
    return k.key;
}

static struct roster_seat new_seat(const char *name, const char *url)
{
    return (struct roster_seat){.url = bytes_str(url),
                                .witness = new_key(KEY_WITNESS, name),
                                .log = new_key(KEY_LOG, "guzheng/test")};
}

/* In `pattern`, a digit after '@' stands for that entry of `keys`. */
static void fill_in_keys(const char *pattern, const struct key *keys, struct buf *out)
{
    for (const char *c = pattern; *c != 0; c++)
        assert_ok(*c == '@' ? key_encode(&keys[*++c - '0'], out) : buf_add_byte(out, (uint8_t)*c));
}

static void assert_policy(const struct policy_roster *r, const char *pattern,
                          const struct key *keys)
{
    DEFER(buf_fini) struct buf made = {0}, wanted = {0};
    assert_ok(policy_roster_encode(r, &made));
    fill_in_keys(pattern, keys, &wanted);
    assert_ok(buf_add_byte(&made, 0));
    assert_ok(buf_add_byte(&wanted, 0));
    assert_string_equal((const char *)made.p, (const char *)wanted.p);
}

static void a_chain_changes_by_one_member_at_a_time(void **)
{
    const struct roster_seat   a = new_seat("a", "http://a"), c = new_seat("c", "http://c"),
                               b = new_seat("b", "http://b"), rekeyed = new_seat("c", "http://c");
    const struct key           keys[] = {a.log, a.witness, c.log,       c.witness,
                                         b.log, b.witness, rekeyed.log, rekeyed.witness};
    DEFER(buf_fini) struct buf text = {0};
    struct policy_roster       r;
    fill_in_keys("# by hand\nlog @2 http://c\nlog  @0\thttp://a\nwitness high @1 http://a\n"
                 "witness c @3 http://c\ngroup members any high c\nquorum members",
                 keys, &text);
    assert_ok(policy_roster_decode(buf_bytes(&text), ROSTER_CHAIN, &r));
    assert_ok(policy_roster_put(&r, &rekeyed));
    assert_policy(&r,
                  "log @0 http://a\nlog @6 http://c\nwitness high @1 http://a\n"
                  "witness c @7 http://c\ngroup members 1 high c\nquorum members\n",
                  keys);
    assert_ok(policy_roster_put(&r, &b));
    assert_policy(&r,
                  "log @0 http://a\nlog @4 http://b\nlog @6 http://c\nwitness high @1 http://a\n"
                  "witness b @5 http://b\nwitness c @7 http://c\ngroup members 3 high b c\n"
                  "quorum members\n",
                  keys);
    assert_ok(policy_roster_remove(&r, "a"));
    assert_policy(&r,
                  "log @4 http://b\nlog @6 http://c\nwitness b @5 http://b\n"
                  "witness c @7 http://c\ngroup members 2 b c\nquorum members\n",
                  keys);
}

static void a_court_takes_the_place_of_a_single_witness(void **)
{
    const struct roster_seat   own = new_seat("bank", "http://bank"),
                               court = new_seat("c", "http://c");
    const struct key           keys[] = {own.log, own.witness, court.witness};
    DEFER(buf_fini) struct buf text = {0};
    struct policy_roster       r;
    fill_in_keys("log @0 http://bank\nwitness bank @1 http://bank\nquorum bank\n", keys, &text);
    assert_ok(policy_roster_decode(buf_bytes(&text), ROSTER_WITNESSED, &r));
    assert_err(policy_roster_remove(&r, "bank"), GZ_LIMIT);
    assert_err(policy_roster_remove(&r, "c"), GZ_MISSING);
    const struct roster_seat twin = new_seat("c", "http://bank"),
                             bad = new_seat("c", "x\nquorum c");
    assert_err(policy_roster_put(&r, &twin), GZ_CONFLICT);
    assert_err(policy_roster_put(&r, &bad), GZ_MALFORMED);
    assert_ok(policy_roster_put(&r, &court));
    assert_int_equal(r.quorum, 2);
    assert_ok(policy_roster_remove(&r, "bank"));
    assert_policy(
        &r, "log @0 http://bank\nwitness c @2 http://c\ngroup courts 1 c\nquorum courts\n", keys);
}

/* Writing these anew would change who must cosign, or whose log key one is. */
static void other_shapes_are_refused(void **)
{
    static const char *const patterns[] = {
        "log @0 A\nlog @2 B\nwitness a @1 A\nwitness b @3 B\nquorum a\n",
        "log @0 A\nlog @2 B\nwitness a @1 A\nwitness b @3 B\ngroup g 1 a\nquorum g\n",
        "log @0 A\nlog @2 B\nwitness a @1 A\nwitness b @3 B\ngroup g 2 a b\nquorum a\n",
        "log @0 A\nlog @2 B\nwitness a @1 A\nwitness b @3 B\ngroup f 1 a\ngroup g 2 f b\nquorum g",
        "log @0 A\nlog @2 A\nwitness a @1 A\nwitness b @3 B\ngroup g 2 a b\nquorum g\n",
        "log @0 A\nwitness a @1 A\nwitness b @3 B\ngroup g 2 a b\nquorum g\n"};
    const struct roster_seat a = new_seat("a", "A"), b = new_seat("b", "B");
    const struct key         keys[] = {a.log, a.witness, b.log, b.witness};
    for (size_t i = 0; i < COUNT_OF(patterns); i++) {
        DEFER(buf_fini) struct buf text = {0};
        struct policy_roster       r;
        fill_in_keys(patterns[i], keys, &text);
        assert_err(policy_roster_decode(buf_bytes(&text), ROSTER_CHAIN, &r), GZ_MISMATCH);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_chain_changes_by_one_member_at_a_time),
        cmocka_unit_test(a_court_takes_the_place_of_a_single_witness),
        cmocka_unit_test(other_shapes_are_refused),
    };
    RUN_TESTS(tests);
}
