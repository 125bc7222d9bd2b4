/* The words that sheets put in place of a mortgagor's or pledgor's name. */
#pragma once
#include "litigation/suit_field_schema.h"

static inline bool owner_word_means_borrower(const char *name)
{
    return spaced_list_contains_word(
        BYTES_LIT("本人 自己 自有 借款人 借款人本人 借款人自有 主借款人 同借款人 即借款人 债务人 "
                  "客户 客户本人"),
        bytes_str(name));
}

/* Whether the word stands for a person, or for nobody, and is no name. */
static inline bool owner_word_is_no_name(const char *name)
{
    return owner_word_means_borrower(name) ||
           spaced_list_contains_word(
               BYTES_LIT("保证人 担保人 抵押人 出质人 共有人 共借人 共同借款人 第三人 第三方 他人 "
                         "被告 同左 同右 有 是 否"),
               bytes_str(name));
}
