# Spaces may stand between the brackets and the address. RFC 5228 §2.4.2.3
redirect "Grace < grace@example.com >";
--- result
redirect grace@example.com
