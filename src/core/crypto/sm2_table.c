#include "core/crypto/sm2_table.h"

#include "core/crypto/sm2_lanes.h"

/* a^(2^n) b */
static struct u256 square_and_mul(struct u256 a, unsigned n, const struct u256 *b)
{
    while (n-- > 0) a = sqr(&a);
    return mul(&a, b);
}

/* a^(p - 2). The exponent has 31 ones, a zero, 128 ones, 32 zeros, 62 ones, a zero and a one; onesN
 * is a to the power of N ones. */
struct u256 sm2_inverse(const struct u256 *a)
{
    const struct u256 ones2 = square_and_mul(*a, 1, a), ones3 = square_and_mul(ones2, 1, a);
    const struct u256 ones6 = square_and_mul(ones3, 3, &ones3);
    const struct u256 ones12 = square_and_mul(ones6, 6, &ones6);
    const struct u256 ones15 = square_and_mul(ones12, 3, &ones3);
    const struct u256 ones30 = square_and_mul(ones15, 15, &ones15);
    const struct u256 ones31 = square_and_mul(ones30, 1, a);
    const struct u256 ones32 = square_and_mul(ones31, 1, a);
    struct u256       r = ones31;
    r = square_and_mul(r, 33, &ones32);
    for (unsigned i = 0; i < 3; i++) r = square_and_mul(r, 32, &ones32);
    r = square_and_mul(r, 64, &ones32);
    r = square_and_mul(r, 30, &ones30);
    return square_and_mul(r, 2, a);
}

/* Two chains: the processor works at neighbours at once, where one would wait for the other. */
void sm2_inverse_all(struct u256 *a, size_t n, struct u256 *room)
{
    struct u256 even = sm2_one, odd = sm2_one; /* products of all before i */
    for (size_t i = 0; i < n; i++) {
        struct u256 *product = i % 2 == 0 ? &even : &odd;
        room[i] = *product;
        *product = mul(product, &a[i]);
    }
    const struct u256 both = mul(&even, &odd), inverse = sm2_inverse(&both);
    const struct u256 of_even = mul(&inverse, &odd);
    odd = mul(&inverse, &even);
    even = of_even;
    for (size_t i = n; i-- > 0;) {
        struct u256      *rest = i % 2 == 0 ? &even : &odd;
        const struct u256 one = mul(rest, &room[i]);
        *rest = mul(rest, &a[i]);
        a[i] = one;
    }
}

/* All with Z = 1. None of them is infinity. */
static void make_affine(const struct point *p, size_t n, struct sm2_affine *out)
{
    struct u256 z[SM2_TABLE_MULTIPLES + 1], room[SM2_TABLE_MULTIPLES + 1];
    assert(n <= COUNT_OF(z));
    for (size_t i = 0; i < n; i++) z[i] = p[i].z;
    sm2_inverse_all(z, n, room);
    for (size_t i = 0; i < n; i++) {
        const struct u256 z2 = sqr(&z[i]), z3 = mul(&z[i], &z2);
        out[i] = (struct sm2_affine){mul(&p[i].x, &z2), mul(&p[i].y, &z3)};
    }
}

/* Row by row; twice the last of a row begins the next. As the order is prime and above 2^255, no
 * multiple below is infinity. */
static void fill(struct sm2_affine first, struct sm2_table *out)
{
    struct point      p[SM2_TABLE_MULTIPLES + 1];
    struct sm2_affine q[SM2_TABLE_MULTIPLES + 1];
    for (unsigned row = 0; row < SM2_TABLE_DIGITS; row++) {
        p[0] = (struct point){first.x, first.y, sm2_one};
        for (unsigned i = 1; i < SM2_TABLE_MULTIPLES; i++)
            p[i] = point_add_affine(&p[i - 1], &first);
        p[SM2_TABLE_MULTIPLES] = point_double(&p[SM2_TABLE_MULTIPLES - 1]);
        make_affine(p, SM2_TABLE_MULTIPLES + 1, q);
        for (unsigned i = 0; i < SM2_TABLE_MULTIPLES; i++) out->rows[row][i] = q[i];
        first = q[SM2_TABLE_MULTIPLES];
    }
}

enum gz_err sm2_table_init(struct sm2_table *out, const uint8_t point[SM2_POINT_SIZE])
{
    struct point p;
    TRY(sm2_read_point(point, &p));
    out->identity = sm2_identity(point);
    fill((struct sm2_affine){p.x, p.y}, out);
    return GZ_OK;
}

void sm2_table_init_base(struct sm2_table *out)
{
    out->identity = (struct hash){0};
    fill(sm2_base[0], out);
}

/* All points are fetched before the first is added, so that their cache misses overlap. */
static struct point add_multiple(struct point sum, struct u256 k, const struct sm2_table *table)
{
    struct sm2_digits digits = {k, 0};
    struct sm2_affine q[SM2_TABLE_DIGITS];
    unsigned          n = 0;
    for (unsigned row = 0; row < SM2_TABLE_DIGITS; row++)
        n += sm2_next_digit(&digits, table->rows[row], &q[n]);
    for (unsigned i = 0; i < n; i++) sum = point_add_affine(&sum, &q[i]);
    assert(digits.carry == 0); /* the last digit has the four bits that are left of 256 */
    return sum;
}

enum gz_err sm2_table_verify_digest(const struct sm2_table *base, const struct sm2_table *key,
                                    const uint8_t e[32],
                                    const uint8_t signature[SM2_SIGNATURE_SIZE])
{
    struct sm2_scalars v;
    struct point       in_lanes;
    if (!sm2_read_signature(signature, &v)) return GZ_MISMATCH;
    if (sm2_has_lanes() && sm2_lanes_sum(base, key, &v, &in_lanes))
        return sm2_judge(&in_lanes, &v.r, e);
    const struct point part = add_multiple((struct point){0}, v.s, base);
    const struct point sum = add_multiple(part, v.t, key);
    return sm2_judge(&sum, &v.r, e);
}

enum gz_err sm2_table_verify(const struct sm2_table *base, const struct sm2_table *key,
                             struct bytes message, const uint8_t signature[SM2_SIGNATURE_SIZE])
{
    const struct hash e = sm2_message_digest(key->identity, message);
    return sm2_table_verify_digest(base, key, e.b, signature);
}
