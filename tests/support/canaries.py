"""Marker values for personal data, which tests search for in logs and files."""


# The values are long enough never to appear by chance.
NAME, PHONE, ACCOUNT = "金丝雀𠮷若䶮之", "15498765432", "6200997777888866665"
NUMBER, PURPOSE = "379999198001015550", "购买金丝雀饲料七百袋"
AMOUNT, IN_ORIGINAL, PASSWORD = "7654321.89", "CANARY-IN-THE-ORIGINAL-0bd1", "Kanarienvogel-4711"


def with_check_digit(id_number):
    weights = [7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2]
    total = sum(int(c) * w for c, w in zip(id_number[:17], weights, strict=True))
    return id_number[:17] + "10X98765432"[total % 11]


CANARIES = {"name": NAME, "phone": PHONE, "account": ACCOUNT, "purpose": PURPOSE,
            "number": with_check_digit(NUMBER), "amount": AMOUNT, "original": IN_ORIGINAL,
            "password": PASSWORD}
